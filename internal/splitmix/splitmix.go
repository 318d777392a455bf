// Package splitmix provides the pseudo-random numbers of simulated runs.
package splitmix

// Rand is a splitmix64 pseudo-random generator. It produces the same sequence on every machine, and a copy continues
// the sequence of the original.
type Rand struct{ state uint64 }

// New returns a generator with the given seed.
func New(seed uint64) Rand { return Rand{Mix(seed)} }

// Uint64 returns a pseudo-random 64-bit value.
func (r *Rand) Uint64() uint64 {
	z := Mix(r.state)
	r.state += 0x9e3779b97f4a7c15
	return z
}

// Int63n returns a pseudo-random number in [0, n), or 0 if n <= 0. The modulo bias is below n/2⁶³.
func (r *Rand) Int63n(n int64) int64 {
	if n <= 0 {
		return 0
	}
	return int64(r.Uint64()>>1) % n
}

// Mix is the finalizer of splitmix64.
func Mix(z uint64) uint64 {
	z += 0x9e3779b97f4a7c15
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}
