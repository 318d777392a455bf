{title: Pool, chapter: Mine, goal: Share two permits., lock: "sql-semaphore.star?LIMIT=2", processes: 5, job: {hold: 700ms}, seed: 7,
 world: {latency: 3ms, jitter: 2ms}, script: [{start: all}, {wait: 10s}]}
