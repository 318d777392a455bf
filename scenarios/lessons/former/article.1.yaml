script:
  - start: c2
  - until: c2 holds
  - say: c2 has acquired the lock. So far, the recipe appears to work.
    when: holders == ['c2']
  - predict:
      ask: c1 now requests the lock. What will it do?
      choices:
        waits: wait for c2
        acquires: acquire the lock too
      answer: "= c1.waits ? 'waits' : c1.holds ? 'acquires' : 'nothing yet'"
      because: "{{fixed ? 'The recipe sorts the queue by sequence number, and c2 arrived first.' : 'Each znode starts with the name of its client, and the recipe sorts by the full name.'}}"
    when: c2.holds
    finally: "max_holders == (fixed ? 1 : 2)"
  - start: c1
  - until: settled
  - if: = fixed
    do:
      - conclude: c1 waits for c2, which has the lower sequence number.
        when: c2.holds and c1.waits
    else:
      - conclude: Both clients think they hold the lock. This latent bug appears only when c2 arrives first. The other two require a timeout or a race.
        when: c1.holds and c2.holds
  - start: c3
  - until: c3 waits
  - release: c2
  - until: settled
  - release: c1
  - until: c3 holds
  - release: c3
