def getMine(tag):
  retry(sync)
  for node in retry(children):
    if node.startswith(tag):
      return node

def acquire(my):
  my.tag = 'lock-' + unique() + '-'
  my.node = attempt(create, my.tag, EPHEMERAL_SEQUENTIAL)
  if my.node == LOST:
    my.node = getMine(my.tag) or create(my.tag, EPHEMERAL_SEQUENTIAL)
  while True:
    nodes = by_number(children(), 'lock-')
    idx = nodes.index(my.node)
    if idx == 0:
      return
    w = watch(nodes[idx - 1])  // only the one before me
    if w:
      wait(w)

def release(my):
  surely(delete, my.node)

def give_up(my):
  node = getMine(my.tag)
  if node:
    surely(delete, node)
