def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL);
    nodeStat = exists(my.place);
    if (nodeStat == None):
        fail("Node not found");
    my.fence = nodeStat.getCzxid();
    while (True):
        waitList = by_number(children(), "lock-");
        myIndex = waitList.index(my.place);
        if (myIndex == 0):
            return;
        prevWatch = watch(waitList[myIndex - 1]);
        if (prevWatch):
            wait(prevWatch);

def holds(my):
    return exists(my.place) != None;

def release(my):
    delete(my.place);
