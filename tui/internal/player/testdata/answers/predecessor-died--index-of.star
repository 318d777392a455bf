def acquire(my):
  my.place = create('lock-', EPHEMERAL_SEQUENTIAL)
  isFirst = False
  while not isFirst:
    items = by_number(children(), 'lock-')
    idx = items.indexOf(my.place)
    isFirst = idx == 0
    if not isFirst:
      prev = watch(items[idx - 1])
      if prev:
        wait(prev)

def release(my):
  delete(my.place)
