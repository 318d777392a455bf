"""Stops its client in release, and ignores the errors of the next acquire. Expected exit status: 1."""
from common import *


class Stopper:
    def __init__(self, zk):
        self.zk, self.lock = zk, zk.Lock("/lock")

    def acquire(self):
        try:
            self.lock.acquire()
        except Exception:
            pass

    def release(self):
        self.lock.release()
        self.zk.stop()


serve(Stopper)
