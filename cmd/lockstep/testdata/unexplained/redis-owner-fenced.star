service = "redis"
TAKE = """
local v = redis.call('GET', KEYS[1])
if v == false or v == ARGV[1] then
  redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2])
  return redis.call('INCR', KEYS[2])
end
return 0
"""
DROP = """
if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end
return 0
"""

def acquire(my):
    my.token = unique()
    while True:
        n = retry(eval, TAKE, [my.lock, "fence"], [my.token, 30000])
        if n:
            my.fence = n
            return
        pause(100)

def release(my):
    retry(eval, DROP, [my.lock], [my.token])

def give_up(my):
    release(my)
