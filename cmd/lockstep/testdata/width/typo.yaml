title: A typo far to the right
processes: {worker: {count: 3, lock: queue, hold: 10ms, start: 0s, rounds: 2, timout: 4s}}
