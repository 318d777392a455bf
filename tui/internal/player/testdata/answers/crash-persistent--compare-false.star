LOCK = "lock-node"

def tryLock():
  result = create(LOCK, EPHEMERAL)
  if result == False:
    return False
  return True

def acquire(my):
  while not tryLock():
    watcher = watch(LOCK)
    if watcher:
      wait(watcher)

def release(my):
  delete(LOCK)
