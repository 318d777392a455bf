title: Each round of a repeat is one step
params:
  n: {default: 6, min: 2, max: 10, about: number of clients}
processes: = n
lock: queue
script:
  - repeat: = n
    unfold: false
    do:
      - start: next
      - until: settled
  - repeat: = n
    unfold: = n <= 6
    do:
      - release: holder
      - until: settled
expect:
  - len(acquired) == n
