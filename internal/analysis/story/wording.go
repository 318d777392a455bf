package story

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/view"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

// A wording turns the facts of the step that ends at the cursor into sentences.
type wording struct {
	Narrator
	cursor *trace.Cursor
}

func (w wording) reasons(facts []fact.Fact) Reasons {
	reasons := make(Reasons, len(facts))
	for i := range facts {
		f := &facts[i]
		reasons[i] = sentence{text: w.sentence(f), event: f.Event, subject: trace.NoNode}
		if len(f.Who) == 1 {
			reasons[i].subject = f.Who[0]
		}
		if f.Kind.Importance >= fact.Critical {
			brief := f.Brief()
			reasons[i].brief = w.sentence(&brief)
		}
	}
	return reasons
}

// sentence words a fact and its consequences.
func (w wording) sentence(f *fact.Fact) string {
	switch f.Kind {
	case fact.Narration:
		return Narration(f.Text)
	case fact.Situation:
		return Situation(w.cursor)
	}
	text := w.format(f, w.key(f))
	for i := range f.Then {
		text = i18n.JoinSentences(text, w.sentence(&f.Then[i]))
	}
	return text
}

// format fills in a fact's message, without its general explanation if the fact recurs.
func (w wording) format(f *fact.Fact, key string) string {
	message := w.messages()[key]
	if event, _, explains := strings.Cut(message, "{once}"); explains && fact.Recurs(w.cursor, f) {
		message = event
	}
	_, placeholders := i18n.Expand[string](message)
	var args []string
	for _, name := range placeholders {
		value := w.value(f, name)
		if quotesMessage(f, name) {
			value = view.RelativeTimestamps(value) // as in the picture
		}
		args = append(args, name, value)
	}
	text, _ := i18n.Expand(message, args...)
	return strings.TrimSpace(text)
}

// quotesMessage reports whether a placeholder stands for what a client and a server have exchanged.
func quotesMessage(f *fact.Fact, placeholder string) bool {
	return f.Kind != fact.Prints && slices.Contains([]string{"what", "command", "reply", "text"}, placeholder)
}

// key returns the key of the most specific message for a fact.
func (w wording) key(f *fact.Fact) (key string) {
	kind := f.Kind
	for ; ; kind = kind.Parent {
		key = "why." + strings.Replace(kind.Name, "*", f.Variant, 1)
		if kind.Parent == nil || w.messages().Has(key) && (kind.Shared || len(f.Who) < 2) {
			break
		}
	}
	if variant := key + "." + string(f.Next); w.messages().Has(variant) {
		key = variant
	}
	if variant := key + ".tick"; w.cursor.Trace().Tick > 0 && w.messages().Has(variant) {
		key = variant
	}
	if kind.Shared {
		return w.messages().Plural(key, len(f.Who))
	}
	return w.messages().Plural(key, f.Count)
}

// value returns the text for a placeholder. Names in one case are synonyms, which make a message easier to read.
func (w wording) value(f *fact.Fact, placeholder string) string {
	switch placeholder {
	case "once":
		return ""
	case "who":
		return i18n.List(w.cursor.Trace().Names(f.Who))
	case "other", "owner", "leader", "master":
		if f.Other == trace.NoNode {
			return w.fragment("somebody", 0)
		}
		return w.cursor.Trace().Name(f.Other)
	case "peer", "server":
		return w.cursor.Trace().Name(f.Peer)
	case "names":
		return i18n.List(w.cursor.Trace().Names(f.Nodes))

	case "path", "key":
		return f.Path
	case "base":
		return i18n.QuoteWord(ShortName(f.Path))
	case "mine":
		return i18n.QuoteWord(ShortName(f.Own))
	case "number":
		return shortSequenceNumber(f.Own)
	case "znodes":
		return listNames(distinctNames(f.Paths))
	case "locks":
		return i18n.List(f.Paths)
	case "children":
		return w.children(f)
	case "lock":
		e := w.cursor.At(f.Event)
		return w.lockName(w.cursor, &e)
	case "some_lock":
		if len(w.cursor.Trace().Permits) > 1 {
			return w.Say("lock.any")
		}
		return w.Say("lock")

	case "count":
		return fmt.Sprint(f.Count)
	case "n":
		return fmt.Sprint(f.Total)
	case "quorum":
		return fmt.Sprint(fact.Quorum(f.Total))
	case "epoch":
		return fmt.Sprint(f.Number)
	case "token":
		return Token(f.Number)
	case "zxid":
		return Zxid(f.Msg.Zxid)

	case "timeout", "ttl":
		return w.Seconds(f.Timeout.Truncate(time.Millisecond))
	case "tick":
		return w.Seconds(w.cursor.Trace().Tick)
	case "elapsed", "by":
		return w.Seconds(f.Span.Truncate(time.Millisecond))
	case "left":
		return Duration(f.Span)
	case "at":
		return w.Seconds(f.Time.Sub(0).Truncate(time.Millisecond))

	case "what":
		e := w.cursor.At(f.Cause)
		return w.Message(w.cursor, &e)
	case "command", "operations":
		return f.Msg.Text
	case "op":
		return Operation(f.Msg.Op.String())
	case "err":
		return f.Msg.Err
	case "mode":
		return w.createMode(&f.Msg)
	case "reply":
		return strings.ReplaceAll(replyText(f.Reply), "(integer) ", "")
	case "text":
		return f.Text
	case "why":
		return i18n.Text(f.Text)
	case "wait":
		return w.describeWait(w.cursor, f.Who[0])

	case "read":
		return fmt.Sprint(f.Deposit.Read)
	case "added":
		return fmt.Sprint(f.Deposit.Balance - f.Deposit.Read)
	case "sum":
		return fmt.Sprint(f.Deposit.Balance)
	case "due":
		return fmt.Sprint(f.Deposit.Due)
	case "lost":
		return w.describeLostDeposits(w.cursor.Trace(), f.Deposit.Overwritten)
	}
	return "{" + placeholder + "}"
}

// fragment formats a message that is the value of a placeholder, in the form that suits the count {n}.
func (w wording) fragment(name string, n int, args ...string) string {
	return w.Say(w.messages().Plural("why.fragment."+name, n), append(args, "n", fmt.Sprint(n))...)
}

// children lists the names in a getChildren reply, or counts them if the trace has truncated the list or many clients get it.
func (w wording) children(f *fact.Fact) string {
	if f.Total == 0 {
		return w.fragment("no_children", 0)
	}
	if len(f.Paths) < f.Total || len(f.Who) > 2 {
		return w.fragment("children", f.Total)
	}
	names := slices.Clone(f.Paths)
	for i, name := range names {
		names[i] = ShortName(name)
	}
	return listNames(names)
}

// listNames lists the names of znodes.
func listNames(names []string) string {
	quoted := make([]string, len(names))
	for i, name := range names {
		quoted[i] = i18n.QuoteWord(name)
	}
	return i18n.List(quoted)
}
