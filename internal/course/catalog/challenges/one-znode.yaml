title: Outwit a careful lock
goal: Make two clients hold the lock at once. You may lose one reply.
tags: [challenge, connection loss, mutual exclusion]
lock: herd
clients: 3
faults: {lost-reply: 1}
conclude: The first delete had succeeded, so the retry deleted the next holder's znode. A retry is safe only for a znode that no other client can own.
