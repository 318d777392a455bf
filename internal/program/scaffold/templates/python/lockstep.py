"""Connects a lock to "lockstep check". You do not need to edit this file."""
import os
import queue
import sys
import threading
import traceback


def say(name, text):
    sys.stdout.flush()
    os.write(1, f"@lockstep {name} {text}\n".encode(errors="replace"))


def stack(label, frames):
    """Formats (frame, line) pairs, innermost first."""
    return "\t".join([label] + [f"{f.f_globals.get('__name__')}.{f.f_code.co_name} {f.f_code.co_filename}:{n}" for f, n in frames])


def cause(e):
    """Returns the exception that e stands for, or None. An error in a call that a handler makes has no such cause."""
    if e.__cause__ is not None:
        return e.__cause__
    frames = [frame for frame, _ in traceback.walk_tb(e.__traceback__)]
    handled = e.__context__ and e.__context__.__traceback__
    return e.__context__ if frames and handled and frames[-1] is handled.tb_frame else None


def chain(e):
    """Returns an exception and its causes."""
    errors = []
    while e is not None and len(errors) < 5:
        errors.append(e)
        e = cause(e)
    return errors


def describe(e):
    """Names an exception, and any timeout that it extends."""
    timeouts = [base.__name__ for base in type(e).__mro__[1:] if "Timeout" in base.__name__]
    return " ".join(repr(e).split()) + (f" (a {timeouts[0]})" if timeouts else "")


def raised(e):
    """Returns the stacks of an exception and its causes."""
    return [stack("raised", reversed(list(traceback.walk_tb(error.__traceback__)))) for error in chain(e)]


class Client:
    """Each client has one thread, because many locks belong to the thread that acquired them."""

    def __init__(self, name, open_lock):
        self.name, self.open_lock, self.lock = name, open_lock, {}
        self.calls = queue.SimpleQueue()
        self.raised = []
        self.thread = threading.Thread(target=self.run, daemon=True)
        self.thread.start()

    def run(self):
        for words in iter(self.calls.get, None):
            self.raised = []
            try:
                answer = self.call(*words)
            except SystemExit as e:  # which would otherwise end only this thread
                say("where", "\t".join(raised(e)))
                print(repr(e), file=sys.stderr, flush=True)
                os._exit(e.code if isinstance(e.code, int) else int(e.code is not None))
            except BaseException as e:
                self.raised = raised(e)
                answer = "error " + ", caused by ".join(map(describe, chain(e)))
            say(self.name, answer)

    def call(self, verb, argument=None):
        if verb == "open":
            self.lock = self.open_lock(argument)
        elif verb == "try" and self.lock.get("try_acquire"):
            return "ok" if self.lock["try_acquire"](int(argument) / 1000) else "timeout"
        elif verb == "acquire":
            return "timeout" if self.lock["acquire"]() is False else "ok"
        elif verb == "release":
            self.lock["release"]()
        elif verb == "holds" and self.lock.get("holds") is not None:
            return "yes" if self.lock["holds"]() else "no"
        elif verb != "ping":
            return "unsupported"
        return "ok"

    def where(self):
        threads = [stack("call" if ident == self.thread.ident else "thread", traceback.walk_stack(frame))
                   for ident, frame in sys._current_frames().items()]
        return "\t".join(self.raised + threads)

    def close(self):
        self.calls.put(None)
        threading.Thread(target=self.lock.get("close"), daemon=True).start()


def serve(open_lock):
    """Answers calls until standard input ends.

    open_lock(address) returns a dict of functions: acquire() and release(), and optionally close(),
    try_acquire(seconds), which returns whether it got the lock, and holds(), which returns whether the client still
    thinks that it holds the lock or leads.
    """
    say("where", "")  # announces the optional calls
    say("holds", "")
    clients = {}
    for line in sys.stdin:
        name, *words = line.split()
        if name not in clients:
            clients[name] = Client(name, open_lock)
        if words == ["close"]:
            clients.pop(name).close()
        elif words == ["where"]:
            say("where", clients[name].where())
        else:
            clients[name].calls.put(words)
    os._exit(0)
