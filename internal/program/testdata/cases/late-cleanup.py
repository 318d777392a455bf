"""Correct. If its delete fails, release reports the error, and a thread deletes the znode a little later."""
from common import *


class Guaranteed(QueueLock):
    def release(self):
        try:
            self.zk.delete(f"{self.path}/{self.mine}")
        except ConnectionLoss:
            threading.Timer(0.5, self.finish, [self.mine]).start()
            raise

    def finish(self, name):
        retry(lambda: self.zk.delete(f"{self.path}/{name}", recursive=True))


serve(Guaranteed)
