# The wait for the lock blocks the only callback thread, so no watcher can end it.
import threading, uuid
import lockstep
from kazoo.client import KazooClient


def open_lock(address):
    zk = KazooClient(address)
    zk.start(timeout=60)
    lock = zk.Lock("/lock")
    trigger = zk.create("/trigger-" + uuid.uuid4().hex)

    def acquire():
        won = threading.Event()
        zk.get(trigger, watch=lambda event: (lock.acquire(), won.set()))
        zk.set(trigger, b"go")
        won.wait()

    return dict(acquire=acquire, release=lock.release)


lockstep.serve(open_lock)
