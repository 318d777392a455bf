# A paused holder overlaps briefly with one client, and then for long with another.
params:
  pause: 15s
lock: queue
processes: [billing-1, billing-2, billing-3]
job: {writes: true}
script:
  - start: billing-1
  - until: settled
  - start: billing-2
  - until: settled
  - start: billing-3
  - until: settled
  - say: billing-1 goes into a full GC.
  - pause: billing-1
  - wait: 2s
  - say: The deploy restarts billing-2.
  - crash: billing-2
  - wait: 1s
  - restart: billing-2
  - until: billing-3 holds
  - release: billing-3
  - wait: = pause
  - resume: billing-1
  - release: billing-1
  - until: ended
