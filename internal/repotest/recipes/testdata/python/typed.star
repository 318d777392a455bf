from __future__ import annotations
from typing import Optional

PREFIX: str = "lock-"

def predecessor(names: list[str], me: str) -> Optional[str]:
    earlier: list[str] = [n for n in names if n < me]
    return max(earlier) if earlier else None

def acquire(my) -> bool:
    my.node = create(PREFIX, EPHEMERAL_SEQUENTIAL)
    while True:
        before = predecessor(children(), my.node)
        if before is None:
            return True
        w = watch(before)
        if w:
            wait(w)

def release(my):
    delete(my.node)
