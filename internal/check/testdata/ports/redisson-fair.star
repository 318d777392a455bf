"""Redisson's fair lock with a fixed lease: a list orders the waiters, and a sorted set holds their deadlines."""

service = "redis"
SLOT = 5000     # how long a waiter may take to claim its turn

COMMON = """
    local lock, queue, deadlines = unpack(KEYS)
    local me, lease, slot, now = ARGV[1], ARGV[2], tonumber(ARGV[3]), tonumber(ARGV[4])
    local function head() return redis.call("LINDEX", queue, 0) or nil end
    local function due(id) return tonumber(redis.call("ZSCORE", deadlines, id)) end
    local function advance(id) redis.call("ZINCRBY", deadlines, -slot, id) end
"""

EVICT = """
    for id in head do
        if due(id) > now then break end
        redis.call("ZREM", deadlines, id)
        redis.call("LPOP", queue)
    end
"""

TRY = COMMON + EVICT + """
    if redis.call("EXISTS", lock) == 0 and (redis.call("EXISTS", queue) == 0 or head() == me) then
        redis.call("LPOP", queue)
        redis.call("ZREM", deadlines, me)
        for _, id in ipairs(redis.call("ZRANGE", deadlines, 0, -1)) do advance(id) end
        redis.call("HSET", lock, me, 1)
    elseif redis.call("HEXISTS", lock, me) == 1 then
        redis.call("HINCRBY", lock, me, 1)
    else
        local mine = due(me)
        if mine then return mine - slot - now end
        local last = redis.call("LINDEX", queue, -1)
        local delay = last and last ~= me and due(last) - now or redis.call("PTTL", lock)
        if redis.call("ZADD", deadlines, now + delay + slot, me) == 1 then redis.call("RPUSH", queue, me) end
        return delay
    end
    redis.call("PEXPIRE", lock, lease)
"""

UNLOCK = COMMON + EVICT + """
    if redis.call("EXISTS", lock) == 1 then
        if redis.call("HEXISTS", lock, me) == 0 then return nil end
        if redis.call("HINCRBY", lock, me, -1) > 0 then
            redis.call("PEXPIRE", lock, lease)
            return 0
        end
        redis.call("DEL", lock)
    end
    local successor = head()
    if successor then redis.call("PUBLISH", "turn:" .. successor, 0) end
    return 1
"""

WITHDRAW = COMMON + """
    local behind = false
    for _, id in ipairs(redis.call("LRANGE", queue, 0, -1)) do
        if behind then advance(id) end
        behind = behind or id == me
    end
    redis.call("ZREM", deadlines, me)
    redis.call("LREM", queue, 0, me)
"""

def run(my, script):
    return eval(script, [my.lock, my.lock + ":queue", my.lock + ":deadlines"], [my.id, my.lease, SLOT, wall_clock()])

def start(my):
    my.id = unique()

def acquire(my):
    if run(my, TRY) == None:
        return
    turn = subscribe("turn:" + my.id)
    while True:
        delay = run(my, TRY)
        if delay == None:
            return
        wait(turn, timeout = delay if delay >= 0 else None)

def give_up(my):
    run(my, WITHDRAW)

def release(my):
    if run(my, UNLOCK) == None:
        fail("not the holder")
