"""Kafka's controller election."""

# Port of registerControllerAndIncrementControllerEpoch in apache/kafka, core/src/main/scala/kafka/zk/KafkaZkClient.scala.
# acquire and release drive it: a loser waits for a change, and a controller resigns under a check of its epoch.

EPOCH = "/controller_epoch"

def read_epoch():
    data, stat = retry(get, EPOCH, stat = True)
    return (int(data), stat.version) if stat else None

def create_epoch():
    return (0, 0) if retry(create, EPOCH, PERSISTENT, value = 0) else read_epoch()

def register(my):
    epoch, version = read_epoch() or create_epoch()
    multi = transaction()
    multi.create("controller", EPHEMERAL, value = my.name)
    multi.set_data(EPOCH, epoch + 1, version)
    results = catch(["NodeExists", "BadVersion"], retry, multi.commit)
    if results:
        return epoch + 1, results[1].version
    if retry(get, "controller") == my.name:
        current = read_epoch()
        if current[0] == epoch + 1:
            return current
    return None

def acquire(my):
    while True:
        won = register(my)
        if won:
            my.fence, my.version = won
            return
        change = retry(watch, "controller")
        if change:
            wait(change)

def release(my):
    catch(["BadVersion", "NoNode"], retry, transaction().check(EPOCH, my.version).delete("controller").commit)
