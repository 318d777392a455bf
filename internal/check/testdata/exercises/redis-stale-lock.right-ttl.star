load("redis.star", "acquire", "release")

service = "redis"
