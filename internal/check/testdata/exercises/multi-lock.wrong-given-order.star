# Wrong: clients that name the locks in opposite orders deadlock.
load("multi.star", "give_up", "modes", "release", "share", "wait_for_turn")

places = 1000

def acquire(my):
    my.znodes = []
    for name in share(my):
        place = create(name + "/lock-", EPHEMERAL_SEQUENTIAL, parents = True)
        my.znodes.append(name + "/" + place)
        wait_for_turn(name, place)
