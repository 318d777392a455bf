package database

import "lockstep/internal/database/sqlplan"

// checkStrict returns an error if the statement has [Options.Strict] set, and PostgreSQL would reject it or might read
// one of its values differently.
func (s *statement) checkStrict() error {
	if !s.Strict {
		return nil
	}
	if s.plan.Rejection != nil {
		return s.plan.Rejection
	}
	for i, v := range s.Values {
		// Depending on the driver, PostgreSQL rejects such a number, or reads it as seconds or as nanoseconds.
		_, isText := v.(string)
		if v != nil && !isText && s.plan.TakesInterval(i) {
			return &sqlplan.Error{Message: "a number as an interval", Alternative: "write ? * interval '1 millisecond'"}
		}
	}
	return nil
}

// checkRange returns errOutOfRange if the statement has [Options.Strict] set, and v is an integer that needs more than
// the given number of bits. Zero bits mean no limit.
func (s *statement) checkRange(v any, bits int) error {
	n, _ := v.(int64)
	if !s.Strict || bits == 0 {
		return nil
	}
	if limit := int64(1) << (bits - 1); n < -limit || n >= limit {
		return errOutOfRange
	}
	return nil
}

// checkAdvisoryKey returns an error if the statement has [Options.Strict] set, and PostgreSQL has no advisory lock
// function for the key. It has them for one 64-bit integer and for two 32-bit integers.
func (s *statement) checkAdvisoryKey(key []any) error {
	for _, part := range key {
		_, isFraction := part.(float64)
		isTooLarge := len(key) == 2 && s.checkRange(part, 32) != nil
		if s.Strict && (isFraction || isTooLarge) {
			return &sqlplan.Error{Message: "PostgreSQL needs one 64-bit integer or two 32-bit integers as an advisory key", Invalid: true}
		}
	}
	return nil
}
