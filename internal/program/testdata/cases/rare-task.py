"""Correct. It stops its client in release, and a rare write check happens to run during the very first acquire."""
import pathlib

from common import *

CHECKED = pathlib.Path(__file__).with_suffix(".checked")


class Stopper(QueueLock):
    def acquire(self):
        if not CHECKED.exists():
            CHECKED.touch()
            self.zk.delete(self.zk.create("/check", ephemeral=True))
        return super().acquire()

    def release(self):
        super().release()
        self.zk.stop()


serve(Stopper)
