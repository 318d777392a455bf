lock: queue
processes: 2
script:
  - repeat: 2
    do:
      - start: next
      - until: settled
   - crash: c2
  - until: ended
