"""A closure counts the attempts in a list, which only sets the length of a pause."""
def acquire(my):
    tries = [0]
    def back_off():
        tries[0] += 1
        pause(10 * tries[0])
    while not create("owner", EPHEMERAL):
        back_off()

def release(my):
    delete("owner")
