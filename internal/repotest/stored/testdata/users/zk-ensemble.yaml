title: Leader crash
chapter: Mine
goal: Keep the lock through an election.
seed: 3
world: {servers: 3, tick: 500ms, timeout: 4s, jitter: 1ms}
lock: |
    def acquire(my):
        while attempt(create, "x", EPHEMERAL) in (None, LOST):
            w = attempt(watch, "x")
            if w:
                wait(w, timeout = 1500)
    def release(my):
        surely(delete, "x")
processes: [a, b]
job: [acquire, {hold: 2s}, release]
script: [{start: a}, {until: a holds}, {start: b}, {wait: 300ms}, {crash: leader}, {wait: 12s}]
