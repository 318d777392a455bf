title: Writer starvation
chapter: Locks in Redis
goal: See how readers can keep a writer waiting when a lock has no queue.
tags: [redis, read/write lock, shared lock, starvation]
questions:
  - Why does my writer never get the lock?
  - Is a read/write lock in Redis fair?
source: https://redisson.pro/docs/data-and-services/locks-and-synchronizers/
text: |
  This Redis lock is a hash with one field per holder. An atomic script checks the current holders,
  then grants or refuses the lock. **Readers share** the lock and writers get exclusive access, as
  in the lesson `read-write`.

  This lock has no **queue**, however. A new reader can always join the current readers, while a
  writer must retry until there are none. If readers keep overlapping, the writer never gets the
  lock.
processes:
  ann: [acquire: read, hold, release: read]
  ben: [acquire: read, hold, release: read]
  cat: [acquire: read, hold, release: read]
  wim: [acquire: write, hold, release: write]
lock: redis-readwrite
script:
  - say: The reader ann arrives first, so the writer wim will have to wait.
    finally: len(acquired) > 0 and acquired[0] == 'ann'
  - start: ann
  - until: ann holds
  - start: wim
  - until: settled
  - wait: 500ms
  - predict:
      ask: Another reader, ben, is about to arrive. When will it get the lock?
      choices:
        now: immediately
        later: after wim
      answer: "= ben.acquired_ms < 0 ? 'not yet' : ben.acquired_ms < wim.acquired_ms or wim.acquired_ms < 0 ? 'now' : 'later'"
      because: Nothing records that wim is waiting. The script checks only whether a writer currently holds the lock.
    when: ann.holds and 'wim' in waiting
    finally: len(acquired) > 1 and acquired[1] == 'ben'
  - start: ben
  - until: ben holds
  - conclude: wim needs a moment with no readers, so it must now wait for ben too.
    when: ben.holds and 'wim' in waiting
  - wait: 500ms
  - release: ann
  - wait: 500ms
  - start: cat
  - until: cat holds
  - say: Each reader arrives before the previous one leaves, so the key is never free.
    when: ben.holds and cat.holds and 'wim' in waiting
  - release: ben
  - wait: 500ms
  - conclude: ben and cat both arrived after wim, but wim is still waiting. This is starvation.
    when: "'ben' in acquired and 'cat' in acquired and 'wim' in waiting"
    end: true
  - release: cat
  - until: wim holds
  - wait: 1s
  - release: wim
expect:
  - violations == 0
  - max_holders == 2
  - acquired == ["ann", "ben", "cat", "wim"]
card:
  term: Starvation
  means: A client waits indefinitely because other clients keep getting the lock first.
  result: Two readers overtook wim, the waiting writer.
  saw: "readers that overtook wim: {{count([ben, cat], #.acquired_ms >= 0 and (wim.acquired_ms < 0 or #.acquired_ms < wim.acquired_ms))}}"
