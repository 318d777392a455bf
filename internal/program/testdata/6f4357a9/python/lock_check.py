"""The program that "lockstep check" runs. As an example, it checks kazoo's own lock."""
from kazoo.client import KazooClient
from kazoo.exceptions import LockTimeout

import lockstep


def open_lock(address):
    zk = KazooClient(address)  # EDIT: connect one client to address ("host:port").
    zk.start(timeout=60)
    lock = zk.Lock("/lock")  # EDIT: create your lock.

    def try_acquire(seconds):
        try:
            return lock.acquire(timeout=seconds)
        except LockTimeout:
            return False

    return dict(
        acquire=lock.acquire,  # EDIT: block until the lock is held.
        release=lock.release,  # EDIT: release it.
        try_acquire=try_acquire,  # EDIT: acquire with a timeout, or delete this line.
        close=lambda: (zk.stop(), zk.close()),
    )


lockstep.serve(open_lock)
