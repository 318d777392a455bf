"""A client that times out clears the holder's lock."""

service = "database"
table = "DATABASECHANGELOGLOCK (ID INT PRIMARY KEY, LOCKED BOOLEAN NOT NULL, LOCKGRANTED INT, LOCKEDBY VARCHAR(255))"

RECHECK_TIME = 10 * 1000
UNLOCK = "UPDATE DATABASECHANGELOGLOCK SET LOCKED = 0, LOCKGRANTED = NULL, LOCKEDBY = NULL WHERE ID = 1"

def start(my):
    sql("INSERT INTO DATABASECHANGELOGLOCK (ID, LOCKED) VALUES (1, 0) ON CONFLICT DO NOTHING")

def acquire_lock(my):
    if sql("SELECT LOCKED FROM DATABASECHANGELOGLOCK WHERE ID = 1")[0][0]:
        return False
    return sql("UPDATE DATABASECHANGELOGLOCK SET LOCKED = 1, LOCKGRANTED = now(), LOCKEDBY = ? WHERE ID = 1 AND LOCKED = 0", my.name) == 1

def acquire(my):
    while not acquire_lock(my):
        pause(RECHECK_TIME)

def release(my):
    sql(UNLOCK)

def give_up(my):
    sql(UNLOCK)
