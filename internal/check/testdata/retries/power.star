MAX = 8
def acquire(my):
    my.attempts = 0
    while True:
        my.attempts += 1
        if create("mutex", ephemeral=True, value=my.name) != None:
            print("won after", my.attempts, "attempts")
            return True
        pause(100 * pow(2, min(my.attempts, MAX)))
def release(my):
    delete("mutex")
