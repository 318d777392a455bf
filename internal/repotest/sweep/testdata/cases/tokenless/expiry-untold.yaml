title: A key without a token expires
chapter: Mine
goal: Try it.
lock: expiry-untold.star
processes: 3
job: {hold: 5s}
script: [{repeat: 3, do: [start: next, wait: 100ms]}, until: ended]
