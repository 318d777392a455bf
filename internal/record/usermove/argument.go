package usermove

import (
	"fmt"
	"strings"
	"time"

	"lockstep/internal/analysis/story"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// MaxWait is the longest time that one act lets pass.
const MaxWait = time.Hour

// An argument converts between the text after a keyword and one field of an [Act].
type argument interface {
	// parse sets the field from value. Its error quotes text, which is the whole act.
	parse(a *Act, value, text string) error
	// format reverses parse.
	format(a Act) string
	// placeholder returns the name and the value of the field in messages.
	placeholder(a Act) (name string, value any)
}

type noArgument struct{}

func (noArgument) parse(_ *Act, value, text string) error {
	if value != "" {
		return fmt.Errorf("%q: this move takes no argument", text)
	}
	return nil
}

func (noArgument) format(Act) string             { return "" }
func (noArgument) placeholder(Act) (string, any) { return "", "" }

type clientArgument struct{}

func (clientArgument) parse(a *Act, value, text string) error {
	if value == "" || strings.Contains(value, " ") {
		return fmt.Errorf("%q: expected the name of one client", text)
	}
	a.Client = value
	return nil
}

func (clientArgument) format(a Act) string             { return a.Client }
func (clientArgument) placeholder(a Act) (string, any) { return "who", a.Client }

type durationArgument struct{}

func (durationArgument) parse(a *Act, value, text string) error {
	d, err := time.ParseDuration(value)
	if err != nil || d < time.Millisecond || d > MaxWait {
		return fmt.Errorf("%q: expected a duration from 1ms to %s", text, fault.Duration(MaxWait))
	}
	a.For = d
	return nil
}

func (durationArgument) format(a Act) string             { return fault.Duration(a.For) }
func (durationArgument) placeholder(a Act) (string, any) { return "n", a.For.Seconds() }

type znodeArgument struct{}

func (znodeArgument) parse(a *Act, value, text string) error {
	if !zk.ValidPath(value) || value == "/" {
		return fmt.Errorf("%q: expected the path of a znode", text)
	}
	a.Znode = value
	return nil
}

func (znodeArgument) format(a Act) string             { return a.Znode }
func (znodeArgument) placeholder(a Act) (string, any) { return "znode", story.ShortName(a.Znode) }
