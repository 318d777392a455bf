# Not listed, because orphan shows the same bug in fewer moves. Released links still open it.
title: Leave an orphan
goal: Make a client wait forever. You may lose one reply. Failed clients retry.
tags: [challenge, connection loss, orphaned znode]
lock: go-zookeeper
clients: 2
retries: 1
faults: {lost-reply: 1}
conclude: The failed acquire left its znode in the queue, and the live session keeps it there.
lesson: second-try
