def acquire(my):
  my.id = 'lock-' + unique() + '-'
  while attempt(waitInLine, my) == LOST:
    continue

def lookup(id):
  sync()
  for n in children():
    if n.find(id):
      return n
  return None

def waitInLine(my):
  my.place = lookup(my.id) or create(my.id, EPHEMERAL_SEQUENTIAL)
  while True:
    q = by_number(children(), 'lock-')
    if q[0] == my.place:
      return
    w = watch(q[q.index(my.place) - 1])
    if w:
      wait(w)

def release(my):
  surely(delete, my.place)
