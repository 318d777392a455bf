"""A queue lock for kazoo. The argument selects one bug; "library" selects kazoo's own lock."""
import queue
import sys
import time
import uuid

from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionLoss, LockTimeout, NoNodeError

import lockstep

DIR, BUG = "/lock", sys.argv[1]


def retry(call, *args):
    while True:
        try:
            return call(*args)
        except ConnectionLoss:
            pass


class Lock:
    def __init__(self, zk):
        self.zk = zk

    def enqueue(self):
        prefix = str(uuid.uuid4())[:9]
        while True:
            try:
                return self.zk.create(f"{DIR}/{prefix}", ephemeral=BUG != "persistent", sequence=True)[len(DIR) + 1:]
            except ConnectionLoss:
                if BUG != "lost-create":
                    for name in retry(self.zk.get_children, DIR):
                        if name.startswith(prefix):
                            return name

    def acquire(self, timeout):
        self.mine = self.enqueue()
        print("queued as", self.mine, end="... ", flush=True)  # noise without a newline
        while True:
            names = sorted(retry(self.zk.get_children, DIR), key=lambda name: name if BUG == "by-name" else name[9:])
            at = names.index(self.mine)
            if at == 0:
                return True
            if BUG.startswith("poll-"):  # correct, but sleeps instead of watching
                time.sleep(float(BUG[5:]))
                continue
            events = queue.SimpleQueue()
            if not retry(self.zk.exists, f"{DIR}/{names[0 if BUG == 'herd' else at - 1]}", events.put) and BUG != "gone":
                continue
            try:
                if events.get(timeout=timeout).type == "DELETED" and BUG == "no-recheck":
                    return True
            except queue.Empty:
                if BUG != "timeout-leak":
                    self.release()
                return False

    def release(self):
        try:
            retry(self.zk.delete, f"{DIR}/{self.mine}")
        except NoNodeError:
            pass


def open_lock(address):
    zk = KazooClient(address)
    zk.start(timeout=60)
    lock = zk.Lock(DIR) if BUG == "library" else Lock(zk)

    def acquire(seconds):
        try:
            return lock.acquire(timeout=seconds)
        except LockTimeout:
            return False

    return dict(acquire=lambda: acquire(None), try_acquire=acquire, release=lock.release, close=lambda: (zk.stop(), zk.close()))


lockstep.serve(open_lock)
