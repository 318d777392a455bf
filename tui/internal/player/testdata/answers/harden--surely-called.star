def locate(my):
	retry(sync)
	for n in retry(children):
		if n.startswith(my.id):
			return n
	return None

def setFence(my):
	s = exists(my.node)
	if s == None:
		fail("node missing")
	my.fence = s.czxid

def acquire(my):
	my.id = "lock-" + unique() + "-"
	my.node = attempt(create, my.id, EPHEMERAL_SEQUENTIAL)
	if my.node == LOST:
		my.node = locate(my) or create(my.id, EPHEMERAL_SEQUENTIAL)
	while True:
		q = by_number(children(), "lock-")
		i = q.index(my.node)
		if i == 0:
			setFence(my)
			return
		w = watch(q[i-1])
		if w:
			wait(w)

def release(my):
	surely(delete(my.node))

def give_up(my):
	n = locate(my)
	if n != None:
		surely(delete, n)
