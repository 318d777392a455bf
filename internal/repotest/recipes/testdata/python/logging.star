import logging

def acquire(my):
    my.node = create("n", EPHEMERAL_SEQUENTIAL)
    logging.info("created %s", my.node)
    while min(children()) != my.node:
        logging.debug("waiting")
        pause(1_000)

def release(my):
    delete(my.node)
