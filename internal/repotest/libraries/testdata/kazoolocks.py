"""Locks of kazoo, for clients that a test calls: it reads a call a line, and writes what came of it.

A call is the client's name, what it shall do, and a server's address. Each is made in a thread, since a lock may wait.
"""
import logging
import sys
import threading

from kazoo.client import KazooClient

logging.disable()
clients, locks = {}, {}


def call(name, what, server):
    if what == "connect":
        clients[name] = KazooClient(server, timeout=40)
        clients[name].start(timeout=60)
        locks[name] = clients[name].Lock("/lock")
    elif what == "lock":
        locks[name].acquire()
    elif what == "unlock":
        locks[name].release()
    elif what == "close":
        clients[name].stop()


def answer(name, *rest):
    try:
        call(name, *rest)
        error = ""
    except Exception as e:
        error = repr(e)
    sys.stdout.write(f"{name} {error}\n")  # at once, since others write, too
    sys.stdout.flush()


for line in sys.stdin:
    threading.Thread(target=answer, args=line.split(), daemon=True).start()
