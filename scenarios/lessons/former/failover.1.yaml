script:
  - wait: 100ms
  - say: "Three clients need the lock. {{service == 'redis' ? 'It is a key on the Redis master r1, which has two replicas and three sentinels.' : service == 'database' ? 'It is a row in a single-node database, db.' : 'It is replicated on three ZooKeeper servers, one of which is the leader.'}}"
  - start: c1
  - until: c1 holds
  - start: all
  - wait: 1s
  - say: The server that accepts writes is about to crash.
  - predict:
      ask: "{{service == 'database' ? 'The database will restart later.' : 'Another server will take over.'}} How many clients will think they hold the lock at the same time?"
      choices: ["1", "2", "3"]
      answer: = max_holders
      because: It depends on whether the write that gave c1 the lock survives the crash.
    when: holders == ['c1']
  - crash: leader
  - wait: "= down_after + duration('10s')"
  - conclude: "{{service == 'redis' ? (lag > duration('1s') ? 'Redis granted the lock before its replicas had the key, so it was not a committed write.' : 'The replicas got the key in time. Redis does not wait for that, so it was not a committed write.') : service == 'database' ? 'The row was a committed write, so it survived the crash. However, the lock is unavailable while the database is down.' : 'A majority of the servers had the znode on disk before c1 got the lock. This is a committed write.'}}"
    when: "max_holders == (service == 'redis' and lag > duration('1001ms') ? 2 : 1)"
  - restart: leader
  - until: ended
