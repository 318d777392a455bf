PREFIX = "lock-"

def acquire(my):
	my.node = create(PREFIX, EPHEMERAL_SEQUENTIAL)
	while True:
		names = by_number(children(), PREFIX)
		n = names.index(my.node)
		if n == 0:
			return
		ch = watch(names[n-1])
		if ch:
			wait(ch)

def release(my):
	delete(my.node)

def give_up(my):
	if my.node == None:
		return
	delete(my.name)
