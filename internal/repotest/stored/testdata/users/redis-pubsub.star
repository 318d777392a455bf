service = "redis"
CHANNEL = "released"

def acquire(my):
  news = subscribe(CHANNEL)
  my.token = unique()
  while not set(my.lock, my.token, nx = True, px = 30000):
    wait(news, timeout = 2500)
  news.close()
  my.fence = incr(my.lock + ":fence")

def release(my):
  if get(my.lock) == my.token:
    delete(my.lock)
    publish(CHANNEL, my.name)
