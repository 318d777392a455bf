package usermove

// Kind is the type of an [Act].
type Kind uint8

// The kinds of act. Release and GoOn send the same order, and differ only in how they are described.
const (
	Release Kind = iota // the holder Client releases its lock
	GoOn                // Client continues its job
	Start               // Client arrives
	GiveUp              // Client stops waiting for the lock
	Wait                // the time For passes
	Delete              // an operator deletes Znode
	Finish              // the run is played out to its ending
)

// A spec describes a kind of act for links, trace files and menus.
type spec struct {
	keyword   string   // the first words of the act's text
	argument  argument // the remainder of that text
	key       string   // the shortcut in a menu, which no fault may have
	isGeneral bool     // see [Kind.IsGeneral]
	name      string   // the message key for [Act.Name]
	report    string   // the message key for [Act.Report], or "" if an event always shows the act
}

var table = [...]spec{
	Release: {keyword: "release", argument: clientArgument{}, key: "g", name: "name.release", report: "ordered.go-on"},
	GoOn:    {keyword: "go on", argument: clientArgument{}, key: "g", name: "name.go-on", report: "ordered.go-on"},
	Start:   {keyword: "start", argument: clientArgument{}, key: "n", isGeneral: true, name: "name.start"},
	GiveUp:  {keyword: "give up", argument: clientArgument{}, key: "v", name: "name.give-up", report: "ordered.give-up"},
	Wait:    {keyword: "wait", argument: durationArgument{}, key: "w", isGeneral: true, name: "name.wait", report: "passed"},
	Delete:  {keyword: "delete", argument: znodeArgument{}, key: "z", name: "name.delete"},
	Finish:  {keyword: "finish", argument: noArgument{}, key: FinishKey, isGeneral: true, name: "finish", report: "finish.begins"},
}

// FinishKey is the shortcut that plays a driven run out.
const FinishKey = "y"

// Key returns the kind's shortcut.
func (k Kind) Key() string { return table[k].key }

// IsGeneral reports whether the kind concerns no running client, so that its shortcut works whichever node is selected.
func (k Kind) IsGeneral() bool { return table[k].isGeneral }

// GeneralKeys returns the shortcuts that work whichever node is selected.
func GeneralKeys() (keys []string) {
	for _, s := range table {
		if s.isGeneral {
			keys = append(keys, s.key)
		}
	}
	return keys
}

// Keywords returns the first words of each kind of act.
func Keywords() (keywords []string) {
	for _, s := range table {
		keywords = append(keywords, s.keyword)
	}
	return keywords
}
