# c1 sleeps after it has set the key, and no request of c1 is refused.
lock: pause-after-set.star
processes: 1
job: {hold: 1s}
script:
  - start: c1
  - until: ended
