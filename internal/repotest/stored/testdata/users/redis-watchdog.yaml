title: Watchdog
chapter: Mine
goal: Renew a hash in the background.
world: {lease: 900ms}
lock: |
  service = "redis"
  TAKE = "if redis.call('exists', KEYS[1]) == 1 then return 0 end redis.call('hset', KEYS[1], ARGV[1], 1) return redis.call('pexpire', KEYS[1], ARGV[2])"
  def renew(my):
      while my.held:
          expire(my.lock, my.lease)
          pause(my.lease // 3)
  def acquire(my):
      while eval(TAKE, [my.lock], [unique(), my.lease]) == 0:
          pause(250)
      my.held = True
      background(renew, my)
  def release(my):
      my.held = False
      delete(my.lock)
processes: [p, q]
job: {hold: 3s}
script:
  - start: all
  - wait: 1s
  - crash: p
  - wait: 8s
