import time
from kazoo.exceptions import NodeExistsError, NoNodeError

def acquire(my):
    while True:
        try:
            zk.create(f"{my.lock}/owner", my.name.encode("utf-8"), ephemeral=True)
            return True
        except NodeExistsError:
            time.sleep(0.1)

def release(my):
    try:
        zk.delete(f"{my.lock}/owner")
    except NoNodeError:
        pass  # already gone
