title: Block your own retry
goal: Make the only client wait forever. You may lose one reply.
tags: [challenge, connection loss, orphaned znode]
lock: queue
clients: 1
faults: {lost-reply: 1}
conclude: The first attempt left its znode in the queue, and the live session keeps it there.
lesson: second-try
