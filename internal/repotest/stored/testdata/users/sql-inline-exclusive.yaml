title: Readers keep a writer out
chapter: Mine
goal: Use the database's own locks.
lock: |
  service = 'database'
  table = 'mutex (id integer primary key, note text)'
  def acquire(me):
    while not attempt(sql, 'begin exclusive transaction;'):
      pause(75)
  def release(me):
    attempt(sql, 'end;')
processes: [web, cron, worker]
job: {hold: 2s}
script:
  - start: web
  - until: web holds
  - start: cron
  - start: worker
  - wait: 500ms
  - crash: web
  - wait: 20s
