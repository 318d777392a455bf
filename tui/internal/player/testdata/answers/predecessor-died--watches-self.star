def acquire(my):
	my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
	while True:
		nodes = by_number(children(), "lock-")
		i = nodes.index(my.place)
		if i == 0:
			break
		prev = nodes[i]
		w = watch(prev)
		if w:
			wait(w)

def release(my):
	delete(my.place)
