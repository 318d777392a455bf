title: Five clients give up
lock: queue
processes: 6
job: [acquire: {within: 1s}, hold, release]
script: [start: all, wait: 5s]
