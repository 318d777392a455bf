title: Idle between a try and its else
chapter: Tests
goal: A client that passes from a failed try to its else is never idle.
lock: queue
processes:
  c1: [acquire, hold, release]
  c2: [{try: [{acquire: {within: 1s}}], else: [{try: [{acquire: {within: 2s}}]}]}, wait]
script:
  - start: c1
  - until: c1 holds
  - start: c2
  - until: c2 waits
  - until: c2 idle
  - expect: requests.create == 3 and requests.delete == 2
  - go on: c2
  - until: c2 done
  - until: settled  # otherwise its abandoned watch races with the end of its session
  - release: c1
