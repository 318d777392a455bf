"""Turns kazoo's LockTimeout into its own exception. Expected exit status: 0, without a note on a herd."""
from kazoo.exceptions import LockTimeout

from common import *


class Busy(Exception):
    pass


class Job:
    def __init__(self, zk):
        self.zk = zk

    def acquire(self):
        self.lock = self.zk.Lock("/lock")
        try:
            return self.lock.acquire(timeout=1)
        except LockTimeout as error:
            raise Busy("another worker has the job") from error

    def release(self):
        self.lock.release()


serve(Job)
