service = "redis"
TAKE = """
    -- take
    local how = ARGV[2]
    if how ~= 'urgent' and redis.call('exists', KEYS[1]) == 1 then return 0 end
    redis.call('set', KEYS[1], ARGV[1], 'px', 10000)
    return 1
"""

def acquire(my):
    while not eval(TAKE, [my.lock], [my.name, my.mode or "normal"]):
        pause(100)

def release(my):
    delete(my.lock)
