service = "redis"

def acquire(my):
    state = {}

    def try_once():
        state["tries"] = state.get("tries", 0) + 1
        return set(my.lock, "taken", nx = True, px = 30000)

    while not try_once():
        pause(min(50 * state["tries"], 1000))

def release(my):
    delete(my.lock)
