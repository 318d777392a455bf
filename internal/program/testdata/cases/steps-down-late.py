"""The leader steps down only when kazoo reports LOST, which a client that is cut off never sees. Should exit with 1."""
from kazoo.client import KazooState
from common import serve
from election import Election


class StepsDownLate(Election):
    def on_state(self, state):
        if state != KazooState.SUSPENDED:  # BUG
            super().on_state(state)


if __name__ == "__main__":
    serve(StepsDownLate)
