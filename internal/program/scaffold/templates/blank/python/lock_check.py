"""Write a lock in acquire and release. "lockstep check" runs this program."""
from kazoo.client import KazooClient

import lockstep


class Lock:
    """One client's lock. Any call can raise kazoo.exceptions.ConnectionLoss, even if the server has executed it."""

    def __init__(self, zk):
        self.zk = zk
        zk.ensure_path("/lock")

    def acquire(self, seconds=None):
        """Returns True once this client holds the lock, or False after seconds, unless that is None."""
        # self.zk.create("/lock/name-", ephemeral=True, sequence=True) returns the new znode's path.
        # self.zk.get_children("/lock") returns names, in no particular order.
        # self.zk.exists(path, watch=lambda event: changed.set()) returns None if there is no such znode.
        # changed.wait(seconds) waits for the watch, if changed is a threading.Event.
        return True

    def release(self):
        """Releases the lock."""
        # self.zk.delete(path) raises kazoo.exceptions.NoNodeError if there is no such znode.


def open_lock(address):
    zk = KazooClient(address)
    zk.start(timeout=60)
    lock = Lock(zk)
    return dict(acquire=lock.acquire, release=lock.release, try_acquire=lock.acquire, close=lambda: (zk.stop(), zk.close()))


lockstep.serve(open_lock)
