title: Eight clients race to set a version
chapter: Mine
goal: Try it.
lock: badversion-untold.star
processes: 8
job: {hold: 1s}
script: [{repeat: 8, do: [start: next, until: settled]}, until: ended]
