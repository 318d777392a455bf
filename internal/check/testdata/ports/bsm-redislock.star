"""bsm/redislock: several keys at once, each holding a token followed by metadata."""

service = "redis"

OBTAIN = """
    local value, length, ttl = ARGV[1], tonumber(ARGV[2]), ARGV[3]
    local entries = {}
    for i = 1, #KEYS do
        entries[2 * i - 1] = KEYS[i]
        entries[2 * i] = value
    end
    if redis.call("MSETNX", unpack(entries)) == 0 then
        for i = 1, #KEYS do
            if redis.call("GETRANGE", KEYS[i], 0, length - 1) ~= value:sub(1, length) then return nil end
        end
        redis.call("MSET", unpack(entries))
    end
    for i = 1, #KEYS do redis.call("PEXPIRE", KEYS[i], ttl) end
    return {ok = "OK"}
"""

RELEASE = """
    for _, stored in ipairs(redis.call("MGET", unpack(KEYS))) do
        if stored ~= ARGV[1] then return nil end
    end
    for i = 1, #KEYS do assert(redis.call("DEL", KEYS[i]) == 1) end
    return {ok = "OK"}
"""

def run(my, script, args):
    names = [my.lock, my.lock + ":second"]
    reply = catch("NOSCRIPT", evalsha, sha1(script), names, args)
    return eval(script, names, args) if reply == "NOSCRIPT" else reply

def acquire(my):
    token = unique()
    my.value = token + ":metadata"
    while not run(my, OBTAIN, [my.value, len(token), my.lease]):
        pause(100)

def release(my):
    if not run(my, RELEASE, [my.value]):
        fail("lock not held")
