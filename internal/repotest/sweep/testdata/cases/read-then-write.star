def start(my):
    create("flag", value="free")
def acquire(my):
    while get("flag") != "free":
        pause(300)
    set("flag", my.name)
def release(my):
    set("flag", "free")
