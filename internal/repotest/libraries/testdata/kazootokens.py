"""Runs the manual's fencing_token for TestFencingToken. The argument is a file with its code.

Each line of input has a client's name, a command, and the server's address followed by the lock's path. Each command runs
in a thread, since a lock may wait.
"""
import logging
import runpy
import sys
import threading

from kazoo.client import KazooClient

TIMEOUT = 600  # seconds; long enough that only the test ends a session

logging.disable()
fencing_token = runpy.run_path(sys.argv[1])["fencing_token"]
locks = {}


def run(name, command, address):
    if command == "connect":
        server, path = address.split("/", 1)
        client = KazooClient(server, timeout=TIMEOUT)
        client.start(timeout=TIMEOUT)
        locks[name] = client.Lock("/" + path)
        return ""
    lock = locks[name]
    if command == "plain-lock":  # takes a free lock, without the random ID that kazoo puts in the name
        znode = lock.client.create(lock.path + "/lock-", ephemeral=True, sequence=True, makepath=True)
        lock.node = znode.rsplit("/", 1)[1]
        lock.is_acquired = True
        return ""
    if command == "token":
        return fencing_token(lock)
    if command == "znode":
        return lock.node
    if command == "session":
        session, password = lock.client.client_id
        return f"{session} {password.hex()}"
    return {"lock": lock.acquire, "unlock": lock.release, "close": lock.client.stop}[command]()


def answer(name, *rest):
    try:
        reply = f"={run(name, *rest)}"
    except Exception as e:
        reply = repr(e)
    sys.stdout.write(f"{name} {reply}\n")  # in one call, since other threads write too
    sys.stdout.flush()


for line in sys.stdin:
    threading.Thread(target=answer, args=line.split(), daemon=True).start()
