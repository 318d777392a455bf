title: Leftover first
chapter: Mine
goal: See what my lock does.
lock: leftover-first.star
processes: 2
job: {hold: 1s, rounds: 2}

script:
  - start: all
  - until: ended
