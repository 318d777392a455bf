"""Connects a lock to "lockstep check". You do not need to edit this file."""
import os
import queue
import sys
import threading


class Client:
    """Each client has one thread, because many locks belong to the thread that acquired them."""

    def __init__(self, name, open_lock):
        self.name, self.open_lock, self.lock = name, open_lock, {}
        self.calls = queue.SimpleQueue()
        threading.Thread(target=self.run, daemon=True).start()

    def run(self):
        for words in iter(self.calls.get, None):
            try:
                answer = self.call(*words)
            except Exception as e:
                answer = "error " + " ".join(repr(e).split())
            sys.stdout.flush()
            os.write(1, f"@lockstep {self.name} {answer}\n".encode())

    def call(self, verb, argument=None):
        if verb == "open":
            self.lock = self.open_lock(argument)
        elif verb == "try" and self.lock.get("try_acquire"):
            return "ok" if self.lock["try_acquire"](int(argument) / 1000) else "timeout"
        elif verb == "acquire":
            return "timeout" if self.lock["acquire"]() is False else "ok"
        elif verb == "release":
            self.lock["release"]()
        elif verb != "ping":
            return "unsupported"
        return "ok"

    def close(self):
        self.calls.put(None)
        threading.Thread(target=self.lock.get("close"), daemon=True).start()


def serve(open_lock):
    """Answers calls until standard input ends.

    open_lock(address) returns a dict of functions: acquire() and release(), and optionally close() and
    try_acquire(seconds), which returns whether it got the lock.
    """
    clients = {}
    for line in sys.stdin:
        name, *words = line.split()
        if name not in clients:
            clients[name] = Client(name, open_lock)
        if words == ["close"]:
            clients.pop(name).close()
        else:
            clients[name].calls.put(words)
    os._exit(0)
