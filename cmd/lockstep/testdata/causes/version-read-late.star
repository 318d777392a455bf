def start(my):
    create("owner", value="")
    create("alive-" + my.name, EPHEMERAL)

def acquire(my):
    while True:
        owner = get("owner")
        if owner == "" or not exists("alive-" + owner):
            version = exists("owner").version
            if catch("BadVersion", set, "owner", my.name, version=version):
                return
        pause(200)

def release(my):
    set("owner", "")
