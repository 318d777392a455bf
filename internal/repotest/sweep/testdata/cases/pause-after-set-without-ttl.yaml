# A key that never expires is no deadlock either, if its owner merely sleeps after setting it.
lock: pause-after-set-without-ttl.star
processes: 1
job: {hold: 1s}
script:
  - start: c1
  - until: ended
