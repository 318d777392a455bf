service = "database"

def acquire(my):
    sql("BEGIN ISOLATION LEVEL %s" % "SERIALIZABLE")

def release(my):
    sql("COMMIT")
