"""Background tasks that a service may run beside its lock. Only jumpy_watchdog changes whether the lock is correct."""
import random
import string
import threading
import time
import uuid

from kazoo.exceptions import ConnectionLoss, KazooException


def every(seconds, lock, task):
    def repeat():
        while lock.zk.client_state != "CLOSED":
            try:
                task()
            except KazooException:
                time.sleep(0.02)
            time.sleep(seconds)

    threading.Thread(target=repeat, daemon=True).start()


def health(lock):
    every(0.1, lock, lambda: lock.zk.exists("/"))


def busy_health(lock):
    """The checks overlap, so the client always has a request that waits for the server."""
    for _ in range(3):
        every(0, lock, lambda: lock.zk.exists("/"))


def metrics(lock):
    """Sends the same request as the lock."""
    every(0.2, lock, lambda: lock.zk.get_children(lock.path))


def heartbeat(lock):
    path = lock.zk.create(f"/workers/{uuid.uuid4()}", makepath=True)
    every(0.2, lock, lambda: lock.zk.set(path, str(time.time()).encode()))


def write_check(lock, seconds=0.2):
    """Its znodes come and go, like those of the lock."""
    lock.zk.ensure_path("/checks")
    every(seconds, lock, lambda: lock.zk.delete(lock.zk.create("/checks/c-", ephemeral=True, sequence=True)))


def random_names(lock):
    """A write check whose names have no digit."""
    def check():
        name = "".join(random.choices(string.ascii_lowercase, k=8))
        lock.zk.delete(lock.zk.create(f"/checks/{name}", ephemeral=True))

    lock.zk.ensure_path("/checks")
    every(0.2, lock, check)


def slow_write_check(lock):
    """Runs too rarely to be recognized before the search."""
    write_check(lock, 1.5)


def watchdog(lock):
    every(0.2, lock, lambda: lock.mine and lock.zk.exists(f"{lock.path}/{lock.mine}"))


def renewal(lock):
    """Writes to the client's znode, and so wakes its successor."""
    every(0.2, lock, lambda: lock.mine and lock.zk.set(f"{lock.path}/{lock.mine}", b"alive"))


def jumpy_watchdog(lock):
    """Deletes the client's znode after a connection loss, but does not stop the holder."""
    def check():
        try:
            lock.zk.exists("/")
        except ConnectionLoss:
            lock.release()

    every(0.2, lock, check)
