service = "database"
table = "jobs (name TEXT UNIQUE, runner TEXT, ratio REAL DEFAULT 0.5)"

def acquire(my):
    # A plain INSERT: the losers fail, and skip the job.
    sql("INSERT INTO jobs (name, runner) VALUES (?, ?)", my.lock, unique())
    if sql("SELECT ratio FROM jobs")[0][0] != "0.5":
        fail("unexpected ratio")

def release(my):
    sql("DELETE FROM jobs")
