def acquire(my):
    while True:
        try:
            my.node = create("owner", ephemeral=True)
            break
        except kazoo.exceptions.NodeExistsError as e:
            print(f"busy: {e}")
            pause(50)

def release(my):
    delete(my.node)
