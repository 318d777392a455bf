# An expired holder finds the next holder's znode in its new session, and deletes it.
import threading
import lockstep
from kazoo.client import KazooClient
from kazoo.exceptions import NodeExistsError


def open_lock(address):
    zk = KazooClient(address)
    zk.start(timeout=60)

    def acquire():
        while True:
            try:
                return bool(zk.create("/lock", ephemeral=True))
            except NodeExistsError:
                gone = threading.Event()
                if zk.exists("/lock", lambda event: gone.set()):
                    gone.wait()

    def release():
        if zk.exists("/lock"):
            zk.delete("/lock")

    return dict(acquire=acquire, release=release, close=zk.stop)


lockstep.serve(open_lock)
