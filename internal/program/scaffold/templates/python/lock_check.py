"""The program that "lockstep check" runs. As an example, it checks kazoo's own lock."""
from contextlib import suppress

from kazoo.client import KazooClient
from kazoo.exceptions import LockTimeout, NoNodeError

import lockstep


def open_lock(address):
    zk = KazooClient(address)  # EDIT: connect one client to address ("host:port").
    zk.start(timeout=60)
    lock = zk.Lock("/lock")  # EDIT: create your lock.

    def leave_queue():
        with suppress(NoNodeError):
            for name in zk.get_children(lock.path):
                if name.startswith(lock.prefix):
                    zk.delete(f"{lock.path}/{name}")

    def try_acquire(seconds):
        with suppress(LockTimeout):
            if lock.acquire(timeout=seconds):
                return True
        # kazoo tries only once to delete its znode. After a connection loss, that znode would block every client.
        zk.retry(leave_queue)
        return False

    return dict(
        acquire=lock.acquire,  # EDIT: block until the lock is held.
        release=lock.release,  # EDIT: release it.
        try_acquire=try_acquire,  # EDIT: acquire with a timeout, or delete this line.
        close=lambda: (zk.stop(), zk.close()),
    )


lockstep.serve(open_lock)
