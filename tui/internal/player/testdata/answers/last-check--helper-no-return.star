def tokenFor(name):
  s = exists(name)
  if not s:
    fail('no such node')
  s.czxid

def acquire(my):
  my.place = create('lock-', EPHEMERAL_SEQUENTIAL)
  my.fence = tokenFor(my.place)
  while True:
    q = by_number(children(), 'lock-')
    if q[0] == my.place:
      return
    ev = watch(q[q.index(my.place) - 1])
    if ev:
      wait(ev)

def holds(my): return exists(my.place)

def release(my):
  delete(my.place)
