/* The lock of lock/recipes/queue.star by hand: N clients, of which one may crash at any step. spin.sh compares it with
   "lockstep check queue". A request and its answer are one step, as there. */
#ifndef N
#define N 4
#endif

byte next = 0;       /* the number of the newest znode */
byte znode[N];       /* each client's, 0 if there is none */
byte watched[N];     /* the znode whose end a client waits for, 0 if it does not wait */
byte holders = 0;
byte came = 0;       /* how many have begun */
bool crashed = false;

inline delete() {
	d_step {
		i = 0;
		do
		:: i < N -> if :: watched[i] == znode[me] -> watched[i] = 0 :: else fi; i++
		:: else -> break
		od;
		znode[me] = 0; i = 0
	}
}

#define CRASH :: atomic { !crashed -> crashed = true; goto dead }

proctype client(byte me) {
	byte i = 0, before = 0;

#ifdef ORDERED
	came == me; /* clients are alike, so they may as well begin in this order */
#endif
	if
	:: d_step { next++; znode[me] = next; came++ }
	:: atomic { !crashed -> crashed = true; came++; goto dead }
	fi;
look:	if
	:: d_step {
		before = 0;
		do
		:: i < N -> if :: znode[i] < znode[me] && znode[i] > before -> before = znode[i] :: else fi; i++
		:: else -> break
		od;
		i = 0
	   }
	CRASH
	fi;
	if
	:: before == 0 -> goto hold
	:: else
	fi;
	if
	:: d_step {
		do
		:: i < N && znode[i] != before -> i++
		:: else -> break
		od;
		if :: i < N -> watched[me] = before :: else fi;
		i = 0
	   }
	CRASH
	fi;
	if
	:: watched[me] == 0 -> goto look
	CRASH
	fi;
hold:	holders++;
	assert(holders == 1);
	if
	:: holders--; goto free
	:: atomic { !crashed -> crashed = true; holders--; goto dead }
	fi;
free:	if
	:: delete(); goto done
	CRASH
	fi;
dead:	if
	:: znode[me] != 0 -> delete() /* the session ends */
	:: else
	fi;
done:	skip
}

init {
	byte c = 0;
	atomic {
		do
		:: c < N -> run client(c); c++
		:: else -> break
		od
	}
}
