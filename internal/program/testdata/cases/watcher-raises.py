"""Its watcher sets the watch again and then raises, so the waiter never wakes. It looks like a missed deletion."""
import threading
from common import QueueLock, serve


class Lock(QueueLock):
    def wait(self, seconds=None):
        while (place := (queue := self.queue()).index(self.mine)) > 0:
            gone, path = threading.Event(), f"{self.path}/{queue[place - 1]}"

            def watcher(event):
                self.zk.exists(path, watcher)
                {}[event.type]
                gone.set()

            if self.zk.exists(path, watcher):
                gone.wait()
        return True


serve(Lock)
