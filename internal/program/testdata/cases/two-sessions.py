"""An election whose client has a second session for its data. The argument names the session whose expiry makes it step down:
"lock" is correct, and "data" keeps leading if only the lock's session expires."""
import sys

from common import *


class Leader(QueueLock):
    leads = False

    def __init__(self, zk, data):
        super().__init__(zk)
        {"lock": zk, "data": data}[sys.argv[1]].add_listener(self.on_state)

    def on_state(self, state):
        if state == "LOST":
            self.leads = False

    def acquire(self):
        self.leads = True  # an expiry during the call must not be forgotten
        super().acquire()


def open_lock(address):
    data, zk = KazooClient(address), KazooClient(address)
    data.start(timeout=60)
    zk.start(timeout=60)
    leader = Leader(zk, data)
    return dict(acquire=leader.acquire, release=leader.release, holds=lambda: leader.leads, close=lambda: (zk.stop(), data.stop()))


lockstep.serve(open_lock)
