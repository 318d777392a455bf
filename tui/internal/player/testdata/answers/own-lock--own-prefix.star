prefix = "lock-"

def acquire(my):
	my.prefix = prefix + unique() + "-"
	my.key = attempt(create, my.prefix, EPHEMERAL_SEQUENTIAL)
	if my.key == LOST:
		my.key = recover(my) or create(my.prefix, EPHEMERAL_SEQUENTIAL)
	while True:
		q = by_number(children(), my.prefix)
		i = q.index(my.key)
		if i == 0:
			return
		w = watch(q[i-1])
		if w:
			wait(w)

# recover returns our node, if the server has one.
def recover(my):
	retry(sync)
	for k in retry(children):
		if k.startswith(my.prefix):
			return k

def release(my):
	surely(delete, my.key)

def give_up(my):
	k = recover(my)
	if k:
		surely(delete, k)
