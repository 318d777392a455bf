"""Does not retry its delete, so release can fail while the znode stays. Expected exit status: 1."""
from common import *


class Hasty(QueueLock):
    def release(self):
        self.zk.delete(f"{self.path}/{self.mine}")


serve(Hasty)
