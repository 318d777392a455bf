service = "database"
table = """
  locks (
    name  TEXT COLLATE NOCASE PRIMARY KEY,  -- case does not matter
    owner TEXT
  ) WITHOUT ROWID
"""
dialect = "ansi"

def try_once(my):
    sql("SAVEPOINT attempt")
    taken = sql("SELECT 1 FROM locks WHERE name = ?1", my.lock.upper())
    if taken == [] and sql("INSERT INTO locks VALUES (?2, ?1)", my.token, my.lock) == 1 and sql("RELEASE attempt"):
        return True
    sql("ROLLBACK")
    return False

def acquire(my):
    my.token = unique()
    while not try_once(my):
        pause(90 + 17 * int(my.name[1:]))

def release(my):
    while not sql("DELETE FROM locks WHERE owner = ?", my.token):
        pause(11)
