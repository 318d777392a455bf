load('zk-helpers.star', where = 'position')
in_order = True
dialect = ['not', 'sql']

def acquire(my):
  my.node = create('w_' + my.name + '_', EPHEMERAL_SEQUENTIAL)
  for _ in range(10000):
    names, i = where(my.node)
    if not i: return
    w = watch(names[i-1])
    if w: wait(w)

def release(my): delete(my.node)
