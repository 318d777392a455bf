# Lock with one ephemeral node.
def acquire(my):
	while True:
		my.node = create("lock-node", EPHEMERAL)
		if my.node != None:
			return
		ch = watch("lock-node")
		if ch:
			wait(ch)

# Unlock.
def release(my):
	delete(my.path)
