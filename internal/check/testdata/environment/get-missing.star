# Its get can find that the head of the queue has just been deleted.
def acquire(my):
    create("lock-", my.name, ephemeral = True, sequence = True)
    while True:
        my.head = sorted(get_children())[0]
        data, stat = get(my.head, stat = True)
        if data == my.name:
            return
        pause(2000)

def release(my):
    delete(my.head)
