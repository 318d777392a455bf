"""Runs kazoo's recipes for libraries_test.go, which describes the protocol."""
import os
import sys
import threading

from kazoo.client import KazooClient

clients = [KazooClient(sys.argv[1], timeout=40) for _ in range(int(sys.argv[2]))]
locks = {}


def say(line):
    os.write(1, f"{line}\n".encode())


def run(index, path, operation):
    client = clients[int(index)]
    recipes = {
        "mutex": client.Lock,
        "read": client.ReadLock,
        "write": client.WriteLock,
        "semaphore": lambda path: client.Semaphore(path, max_leases=2),
    }
    result = "ok"
    try:
        if operation == "release":
            locks.pop((index, path)).release()
        else:
            locks[index, path] = recipes[operation](path)
            locks[index, path].acquire()
    except Exception as e:
        result = repr(e)
    say(f"{index} {path} {result}")


for client in clients:
    client.start(timeout=120)
    say(client.client_id[0])
for line in sys.stdin:
    threading.Thread(target=run, args=line.split(), daemon=True).start()
os._exit(0)
