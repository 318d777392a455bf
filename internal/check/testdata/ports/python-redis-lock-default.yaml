title: python-redis-lock without an expiry
chapter: Ports
goal: Check the default configuration.
processes: 2
lock: python-redis-lock.star?EXPIRE=0
job: {hold: 1s}
script: [start: all]
