service = "database"
table = "locks (name TEXT PRIMARY KEY, owner TEXT, beat INT)"

def beat(my):
    while my.held:
        sql("UPDATE locks SET beat = now() WHERE name = ? AND owner = ?", my.lock, my.name)
        pause(1000)
def acquire(my):
    while not sql("INSERT INTO locks VALUES (?, ?, now()) ON CONFLICT DO UPDATE SET owner = excluded.owner, beat = now() WHERE beat < now() - 4500", my.lock, my.name):
        pause(10000)
    my.held = True
    background(beat, my)
def release(my):
    my.held = False
    sql("DELETE FROM locks WHERE owner = ?", my.name)
