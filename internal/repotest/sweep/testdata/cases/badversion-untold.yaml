title: Three clients race to set a version
chapter: Mine
goal: Try it.
lock: badversion-untold.star
processes: 3
job: {hold: 5s}
script: [{repeat: 3, do: [start: next, until: settled]}, until: ended]
