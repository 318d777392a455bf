---
title: 'Expiry in a queue'
chapter: "Mine"
goal: >-
    Expire the
    holder.
params:
    n: {default: 4, min: 3, max: 9, about: clients}
world:
    tick: 500ms
    timeout: 2s
lock: zk-sorted.star
processes: = n
job:
    hold: 3s
script:
    -   repeat: = n
        do:
            -   start: next
            -   until: settled
    -   cut: c1
    -   crash: c3
    -   wait: 15s
expect:
    - len(acquired) == n - 1
