title: Timeout as success
chapter: Mine
goal: See what my lock does.
lock: timeout-as-success.star
processes: 2
job: {hold: 3s, writes: true}

script:
  - start: all
  - until: ended
