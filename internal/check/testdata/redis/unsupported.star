"""A valid command that is not simulated."""

service = "redis"

def acquire(my):
    while not set(my.lock, my.name, nx = True, px = my.lease):
        pause(200)

def release(my):
    execute_command("RENAME", my.lock, "last-holder")
