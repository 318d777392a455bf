title: Rounds within rounds
processes: 6
lock: herd
script:
  - repeat: 2
    unfold: true
    do:
      - repeat: 3
        do:
          - start: next
          - until: settled
      - repeat: 3
        unfold: true
        do:
          - release: holder
          - until: settled
expect:
  - len(acquired) == 6
