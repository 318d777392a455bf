"""Ends its session in release, and hides the error of the next acquire. Expected exit status with --rounds 2: 1."""
from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionClosedError

import lockstep


class Door:
    def __init__(self, address):
        self.zk = KazooClient(address)
        self.zk.start(timeout=60)

    def enter(self):
        try:
            lock = self.zk.Lock("/door")
            lock.acquire()
            self.held = lock
        except ConnectionClosedError as error:  # the bug
            print("ignored:", error)

    def leave(self):
        held, self.held = self.held, None
        held.release()  # raises on the second use, which is after the damage is done
        self.zk.stop()


def open_lock(address):
    door = Door(address)
    return dict(acquire=door.enter, release=door.leave, close=lambda: (door.zk.stop(), door.zk.close()))


if __name__ == "__main__":
    lockstep.serve(open_lock)
