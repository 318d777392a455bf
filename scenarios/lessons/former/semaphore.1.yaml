script:
  - repeat: = n
    do:
      - start: next
      - until: settled
  - say: "A semaphore limits the number of concurrent holders by issuing permits. Here, {{n}} clients compete for {{places}} {{places == 1 ? 'permit' : 'permits'}}."
  - predict:
      ask: One client is about to release its permit. How many will hold a permit once the waiters have reacted?
      choices: ["0", "1", "{{places}}", "{{n - 1}}"]
      answer: "= len(acquired) > places ? places : 'not yet'"
      because: One permit becomes available, and the next client in the queue takes it.
    when: len(holders) == places and len(waiting) > 0
  - release: holder
  - until: settled
  - conclude: "{{n <= places ? 'There were enough permits for every client, so nobody waited.' : n == places + 1 ? 'The semaphore passed the permit to the only waiter.' : 'The semaphore passed the permit to the next client in the queue, but it woke every waiter to do so.'}}"
    when: "n <= places ? len(acquired) == n : len(acquired) == places + 1 and watch_events >= n - places"
  - repeat: = n - 1
    do:
      - release: holder
      - until: settled
card:
  term: Semaphore
  means: A lock with a fixed number of permits. A semaphore with one permit is an ordinary exclusive lock.
  saw: "{{n}} clients, {{places}} {{places == 1 ? 'permit' : 'permits'}}: max holders {{max_holders}}, unnecessary notifications {{in_vain}}"
  try: {places: 4}
