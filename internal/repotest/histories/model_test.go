package histories

import (
	"testing"

	"github.com/anishathalye/porcupine"
)

// TestModelsClassifyHistories checks that the models accept and reject small handwritten histories correctly.
func TestModelsClassifyHistories(t *testing.T) {
	acquire := func(proc, call, returned int) porcupine.Operation {
		return operation(proc, call, lockOp{proc, true}, returned)
	}
	release := func(proc, call, returned int) porcupine.Operation {
		return operation(proc, call, lockOp{proc, false}, returned)
	}
	issue := func(number, call, returned int) porcupine.Operation {
		return operation(0, call, queueOp{number, false}, returned)
	}
	serve := func(number, at int) porcupine.Operation { return operation(0, at, queueOp{number, true}, at) }
	access := func(call int, a Access, returned int) porcupine.Operation {
		a.Return = returned
		return operation(0, call, a, returned)
	}
	read := func(value, call, returned int) porcupine.Operation {
		return operation(0, call, counterOp{value: value, known: true}, returned)
	}
	increment := func(value, call, returned int) porcupine.Operation {
		return operation(0, call, counterOp{true, value, returned != never}, returned)
	}
	type ops = []porcupine.Operation
	for _, test := range []struct {
		name  string
		model porcupine.Model
		ops   ops
		ok    bool
	}{
		{"sequential holders", lockModel, ops{acquire(1, 1, 3), acquire(2, 2, 6), release(1, 4, 5)}, true},
		{"concurrent holders", lockModel, ops{acquire(1, 1, 3), acquire(2, 2, 4), release(1, 5, 6)}, false},
		{"acquire before the release returns", lockModel, ops{acquire(1, 1, 3), release(1, 4, 7), acquire(2, 2, 6)}, true},
		{"the release never returns", lockModel, ops{acquire(1, 1, 3), release(1, 4, never), acquire(2, 2, 6)}, true},
		{"never released", lockModel, ops{acquire(1, 1, 3), acquire(2, 2, 6)}, false},
		{"acquire returns after the session has ended", lockModel, ops{acquire(1, 1, 9), release(1, 4, never), acquire(2, 2, 6)}, true},

		{"in order", queueModel, ops{issue(1, 1, 2), issue(2, 3, 4), serve(1, 5), serve(2, 6)}, true},
		{"a client gives up", queueModel, ops{issue(1, 1, 2), issue(2, 3, 4), serve(2, 6)}, true},
		{"out of order", queueModel, ops{issue(1, 1, 2), issue(2, 3, 4), serve(2, 5), serve(1, 6)}, false},
		{"numbers issued concurrently", queueModel, ops{issue(2, 1, 3), issue(1, 2, 4)}, true},
		{"a later client gets a lower number", queueModel, ops{issue(2, 1, 2), issue(1, 3, 4)}, false},

		{"a write and a read", registerModel(Unfenced), ops{access(1, Access{Write: true, Value: 5}, 2), access(3, Access{Value: 5}, 4)}, true},
		{"stale read", registerModel(Unfenced), ops{access(1, Access{Write: true, Value: 5}, 2), access(3, Access{Value: 0}, 4)}, false},
		{"read during a write", registerModel(Unfenced), ops{access(1, Access{Write: true, Value: 5}, 4), access(2, Access{Value: 0}, 3)}, true},
		{"a write with an unknown outcome takes effect", registerModel(Unfenced),
			ops{access(1, Access{Write: true, Value: 5}, never), access(3, Access{Value: 5}, 4)}, true},
		{"a write with an unknown outcome has no effect", registerModel(Unfenced),
			ops{access(1, Access{Write: true, Value: 5}, never), access(3, Access{Value: 0}, 4)}, true},
		{"an old token is refused", registerModel(FencedWrites), ops{access(1, Access{Write: true, Value: 5, Token: 8}, 2),
			access(3, Access{Write: true, Value: 6, Token: 7, Refused: true}, 4), access(5, Access{Value: 5}, 6)}, true},
		{"an old token is accepted", registerModel(FencedWrites), ops{access(1, Access{Write: true, Value: 5, Token: 8}, 2),
			access(3, Access{Write: true, Value: 6, Token: 7}, 4)}, false},
		{"a read presents a newer token", registerModel(Fenced), ops{access(1, Access{Token: 8}, 2),
			access(3, Access{Write: true, Value: 6, Token: 7, Refused: true}, 4)}, true},
		{"a new token is refused", registerModel(Fenced), ops{access(1, Access{Token: 7}, 2),
			access(3, Access{Write: true, Value: 6, Token: 8, Refused: true}, 4)}, false},
		{"a read that never returned presented its token", registerModel(Fenced), ops{access(1, Access{Token: 8}, never),
			access(3, Access{Write: true, Value: 6, Token: 7, Refused: true}, 4)}, true},

		{"sequential increments", counterModel, ops{read(0, 1, 2), increment(1, 1, 4), read(1, 5, 6), increment(2, 5, 8)}, true},
		{"the same value is written twice", counterModel, ops{increment(1, 1, 4), increment(1, 2, 5)}, false},
		{"the value decreases", counterModel, ops{increment(1, 1, 2), increment(2, 3, 4), increment(1, 1, 5)}, false},
		{"an increment with an unknown outcome takes effect", counterModel, ops{increment(1, 1, never), read(1, 5, 6), increment(2, 5, 8)}, true},
		{"an increment with an unknown outcome has no effect", counterModel, ops{increment(1, 1, never), read(0, 5, 6), increment(1, 5, 8)}, true},
		{"an increment with an unknown outcome decreases the value", counterModel,
			ops{increment(1, 1, never), increment(1, 2, 3), increment(2, 4, 5), read(1, 6, 7)}, false},
	} {
		if ok := porcupine.CheckOperations(test.model, test.ops); ok != test.ok {
			t.Errorf("%s: %v, want %v", test.name, ok, test.ok)
		}
	}
}
