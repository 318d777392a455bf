script:
  - say: c1 has a slow connection, with a latency of one second each way.
  - delay: {node: c1, by: 1s}
  - start: c1
  - wait: 1500ms
  - say: The server has set the key, but c1 will crash before the reply arrives.
    when: "'c1' in waiting"
    finally: c1.crashed_ms >= 0 and c1.acquired_ms < 0
  - predict:
      ask: c2 requests the lock after the crash. When will it get it?
      choices:
        never: never
        expiry: when the lease expires
      answer: "= waiting == ['c2'] ? 'never' : 'expiry'"
      because: A key expires only if it has a TTL.
    when: "'c1' in waiting"
  - crash: c1
  - say: "{{fixed ? 'One atomic command set both the key and its TTL.' : 'The key has no TTL. A single atomic command could have set both together.'}}"
    finally: "fixed ? c2.acquired_ms >= 0 : waiting == ['c2']"
  - start: c2
  - until: ended
