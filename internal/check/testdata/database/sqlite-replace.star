service = "database"
table = "locks (name TEXT PRIMARY KEY ON CONFLICT REPLACE COLLATE NOCASE, owner, since DATE)"

def acquire(my):
    while not sql("INSERT INTO locks (name, owner) VALUES (?, ?)", my.lock, my.name):
        pause(200)

def release(my):
    sql("DELETE FROM locks WHERE owner = ?", my.name)
