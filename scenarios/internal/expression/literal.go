package expression

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"time"
)

// This file parses durations and booleans in the informal spellings that users write.

// ErrNoUnit is wrapped by the error for a duration that is only a number.
var ErrNoUnit = errors.New("missing unit")

var (
	termPattern   = regexp.MustCompile(`([\d.]+)[\s\pZ]*(\pL+)[\s\pZ]*`)
	numberPattern = regexp.MustCompile(`^[-+]?\d*\.?\d+$`)
)

// ParseDuration is like [time.ParseDuration], but also accepts spaces, upper case and spelled-out units, as in "10 s",
// "10sec" or "1 minute 30 seconds".
func ParseDuration(text string) (time.Duration, error) {
	text = strings.TrimSpace(text)
	d, err := time.ParseDuration(termPattern.ReplaceAllStringFunc(text, func(t string) string {
		m := termPattern.FindStringSubmatch(t)
		return m[1] + canonicalUnit(strings.ToLower(m[2]))
	}))
	switch {
	case err == nil:
		return d, nil
	case numberPattern.MatchString(text):
		return 0, fmt.Errorf("%w in duration %[2]s; write %[2]ss for seconds or %[2]sms for milliseconds", ErrNoUnit, text)
	}
	return 0, fmt.Errorf("invalid duration %q; expected a number and a unit, such as 6s or 50ms", text)
}

// canonicalUnit returns Go's abbreviation of a unit, or name if it is not a known spelling.
func canonicalUnit(name string) string {
	switch strings.TrimSuffix(name, "s") {
	case "nsec", "nanosecond":
		return "ns"
	case "usec", "microsecond":
		return "us"
	case "msec", "milli", "millisecond", "毫秒":
		return "ms"
	case "sec", "second", "秒":
		return "s"
	case "min", "minute", "分", "分钟":
		return "m"
	case "hr", "hour", "小时":
		return "h"
	}
	return name
}

// ParseBool parses "true", "false", "yes", "no", "on" or "off", ignoring case and surrounding space. For any other text, ok
// is false.
func ParseBool(text string) (value, ok bool) {
	switch strings.ToLower(strings.TrimSpace(text)) {
	case "true", "yes", "on":
		return true, true
	case "false", "no", "off":
		return false, true
	}
	return false, false
}
