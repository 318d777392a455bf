# c2 is paused when its watch fires, while c3 and c4 watch the same path again.
processes: 4
lock: herd
script:
  - repeat: 4
    do:
      - start: next
      - until: settled
  - pause: c2
  - release: holder
  - wait: 100ms
  - stop: The end.
