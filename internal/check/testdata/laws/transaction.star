"""An election that advances an epoch in the transaction that creates the leader's znode."""

def acquire(my):
    retry(ensure_path, "/epoch")
    while True:
        claim = transaction().create("leader", EPHEMERAL).set_data("/epoch", my.name)
        catch("NodeExists", retry, claim.commit)
        leader = retry(watch, "leader")
        if leader and leader.stat.ephemeralOwner == session_id():
            my.epoch = retry(exists, "/epoch").version
            return
        if leader:
            wait(leader)

def release(my):
    resignation = transaction().check("/epoch", my.epoch).delete("leader")
    catch(["BadVersion", "NoNode"], retry, resignation.commit)
