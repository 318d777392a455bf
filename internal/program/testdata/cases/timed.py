"""A correct queue lock whose acquire gives up after 3 s, and variants of it that the first argument selects.

Any further arguments name background tasks from tasks.py.
"""
import sys

from kazoo.client import KazooState
from kazoo.exceptions import LockTimeout

import tasks
from common import *


class Timed(QueueLock):
    def has_won(self, queue):
        return queue[0] == self.mine

    def acquire(self, seconds=3):
        deadline = time.monotonic() + seconds
        self.enqueue()
        while not self.has_won(queue := self.queue()):
            left = deadline - time.monotonic()
            if left <= 0:
                QueueLock.release(self)
                return False
            self.wait_for(queue[queue.index(self.mine) - 1], left)
        return True

    def wait_for(self, name, seconds):
        gone = threading.Event()
        if retry(lambda: self.zk.exists(f"{self.path}/{name}", lambda _: gone.set())):
            gone.wait(seconds)


class EmptyRelease(Timed):
    """Leaves its znode. Its registration is meant to stay, and must not get the blame."""

    def __init__(self, zk):
        super().__init__(zk)
        zk.create("/clients/c-", ephemeral=True, sequence=True, makepath=True)

    def release(self):
        pass


class OnlyChild(Timed):
    """Two waiters deadlock until one of them times out."""

    def has_won(self, queue):
        return queue == [self.mine]


class StepsDown(Timed):
    """Correct. It stops leading when it is disconnected, which does not make fencing unnecessary."""

    def __init__(self, zk):
        super().__init__(zk)
        self.leads = False
        zk.add_listener(self.on_state)

    def on_state(self, state):
        if state != KazooState.CONNECTED:
            self.leads = False

    def acquire(self):
        self.leads = super().acquire()
        return self.leads

    def is_leader(self):
        return self.leads


class TryRaises(Timed):
    """Correct. It raises an error when its time runs out, even if it has only waited for replies."""

    def acquire(self, seconds=3):
        if not super().acquire(seconds):
            raise LockTimeout("timed out waiting for the lock")
        return True

    try_acquire = acquire


class SlowPoller(Timed):
    """Correct. It may give up after a sleep in which the lock was free."""

    def wait_for(self, name, seconds):
        time.sleep(2)


class PollingOnlyChild(OnlyChild):
    """Deadlocks in the same way, but never stops sending requests."""

    def wait_for(self, name, seconds):
        time.sleep(0.1)


class MissesDeletion(Timed):
    """Waits even if its predecessor is already gone."""

    def wait_for(self, name, seconds):
        gone = threading.Event()
        retry(lambda: self.zk.exists(f"{self.path}/{name}", lambda _: gone.set()))
        if not gone.wait(seconds):
            self.release()
            raise LockTimeout("timed out waiting for the lock")


def make(zk):
    lock = globals()[sys.argv[1]](zk)
    for name in sys.argv[2:]:
        getattr(tasks, name)(lock)
    return lock


serve(make)
