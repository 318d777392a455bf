service = "database"
table = "tickets (id BIGSERIAL PRIMARY KEY, owner TEXT)"

def acquire(my):
    my.ticket = sql("INSERT INTO tickets (owner) VALUES (?) RETURNING id", my.name)[0][0]
    while sql("SELECT min(id) FROM tickets")[0][0] != my.ticket:
        pause(200)

def release(my):
    sql("DELETE FROM tickets WHERE id = ?", my.ticket)
