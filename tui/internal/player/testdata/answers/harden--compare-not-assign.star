def acquire(my):
  my.mark = 'lock-' + unique() + '-'
  my.place = attempt(create, my.mark, EPHEMERAL_SEQUENTIAL)
  if my.place == LOST:
    my.place = findMine(my) or create(my.mark, EPHEMERAL_SEQUENTIAL)
  while True:
    queue = by_number(children(), 'lock-')
    at = queue.index(my.place)
    if at == 0:
      znode = exists(my.place)
      if znode == None:
        fail('deleted')
      my.fence == znode.czxid
      return 'first in line'
    prev = watch(queue[at - 1])
    if prev:
      wait(prev)

def findMine(my):
  retry(sync)
  found = [x for x in retry(children) if x.startswith(my.mark)]
  if len(found) > 0:
    return found[0]

def release(my):
  surely(delete, my.place)

def give_up(my):
  old = findMine(my)
  if old:
    surely(delete, old)
