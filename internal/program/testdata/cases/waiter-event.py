# A queue lock that waits on one threading.Event (model-written). Its argument selects a variant:
#   never-cleared  the second contended acquire spins, although nothing has failed.
#   deleted-only   kazoo drops its watches at a disconnection and calls them with the type NONE, so the waiter sleeps forever.
#   ok             has neither bug.
import sys
import threading
import uuid

from kazoo.client import KazooClient

import lockstep

VARIANT = sys.argv[1]


def open_lock(address):
    zk = KazooClient(address)
    zk.start(timeout=60)
    zk.ensure_path("/q")
    poke, mine = threading.Event(), [None]

    def on_event(event):
        if VARIANT != "deleted-only" or event.type == "DELETED":
            poke.set()

    def queue():
        return sorted(zk.retry(zk.get_children, "/q"), key=lambda n: n[-10:])

    def acquire():
        tag = uuid.uuid4().hex
        if VARIANT != "never-cleared":
            poke.clear()

        def join():
            found = [n for n in zk.get_children("/q") if n.startswith(tag)]
            return found[0] if found else zk.create("/q/" + tag + "-lock-", ephemeral=True, sequence=True)[3:]

        mine[0] = zk.retry(join)
        while True:
            if VARIANT != "never-cleared":
                poke.clear()
            names = queue()
            if mine[0] not in names:
                mine[0] = zk.retry(join)
                continue
            at = names.index(mine[0])
            if at == 0:
                return True
            if zk.retry(zk.exists, "/q/" + names[at - 1], watch=on_event):
                poke.wait()

    def release():
        zk.retry(zk.delete, "/q/" + mine[0], recursive=True)

    zk.add_listener(lambda state: poke.set() if state == "LOST" else None)
    return dict(acquire=acquire, release=release, close=lambda: (zk.stop(), zk.close()))


lockstep.serve(open_lock)
