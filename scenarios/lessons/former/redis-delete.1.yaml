script:
  - say: Client A takes a ten-second lease, but its work needs almost eleven seconds.
    finally: A.acquired_ms >= 0
  - start: A
  - until: A holds
  - wait: 9s
  - start: B
  - until: B holds
  - say: A's lease has expired and B holds the lock, but A is still working.
    when: A.holds and B.holds
  - start: C
  - until: settled
  - wait: 800ms
  - predict:
      ask: "A finishes and deletes the key {{fixed ? 'only if the token matches' : 'without checking the token'}}. Which clients will then think they hold the lock?"
      choices:
        a: only A
        b: only B
        both: B and C
      answer: "= len(acquired) == 3 ? 'both' : 'b'"
      because: The key now belongs to B. C gets the lock while B is still working only if A manages to delete that key.
    when: A.holds and B.holds and 'C' in waiting
  - release: A
  - wait: 1s
  - conclude: "{{fixed ? \"The tokens did not match, so the server kept B's key. This is a compare-and-delete.\" : \"A deleted B's key. A compare-and-delete, which checks the token first, would have left it intact.\"}}"
    when: "holders == (fixed ? ['B'] : ['B', 'C'])"
  - release: B
  - until: C holds
  - release: C
card:
  term: Compare-and-delete
  means: An atomic operation that deletes the key only if it still contains the caller's token.
  saw: 'max concurrent holders: {{max_holders}}{{overlap_ms > 0 ? '', overlapping for '' + string(overlap_ms * duration(''1ms'')) : ''''}}'
  show: conclusion
  next: {fixed: true}
