def acquire(my):
    while not create('lock-node', ephemeral=true):
        departure = watch('lock-node')
        if departure:
            wait(departure)


def release(my):
    delete('lock-node')
