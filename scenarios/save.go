package scenarios

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"
)

// Save writes a scenario that is this run: performed anywhere, it gives the same events. Its script
// says what was done, to whom, and after which event; what it expects is what the run came to. Nothing
// is written if the run cannot be saved: it did not come to its end, or is too long for a file.
func (r *Recording) Save(w io.Writer) error {
	if r.Stopped != nil {
		return fmt.Errorf("cannot save an incomplete run: %w", r.Stopped)
	}
	if err := r.repeat(context.Background(), nil); err != nil {
		return err
	}
	// Strings are quoted where YAML needs it; a text of several lines is a block.
	src, err := yaml.MarshalWithOptions(r.file(), yaml.UseLiteralStyleIfMultiline(true), yaml.IndentSequence(true))
	if err != nil {
		return err
	}
	s, err := Parse("branch.yaml", src)
	if err == nil {
		_, err = s.Bind(nil)
	}
	if err != nil {
		return fmt.Errorf("cannot save this run as a scenario: %w", err)
	}
	_, err = w.Write(src)
	return err
}

// savedFile is a scenario file. Its keys come in the order in which people write them.
type savedFile struct {
	Title     any                   `yaml:"title"`
	Chapter   any                   `yaml:"chapter"`
	Goal      any                   `yaml:"goal"`
	Tags      []any                 `yaml:"tags,omitempty,flow"`
	Source    []string              `yaml:"source,omitempty"`
	Text      any                   `yaml:"text,omitempty"`
	Params    map[string]savedParam `yaml:"params,omitempty"`
	Seed      uint64                `yaml:"seed,omitempty"`
	World     yaml.MapSlice         `yaml:"world"`
	Lock      any                   `yaml:"lock"`
	Locks     []string              `yaml:"locks,omitempty,flow"`
	Scripts   map[string]any        `yaml:"scripts,omitempty"`
	Processes any                   `yaml:"processes,flow"`
	Job       []any                 `yaml:"job,omitempty"`
	Script    []yaml.MapSlice       `yaml:"script"`
	Always    []any                 `yaml:"always,omitempty"`
	Expect    []any                 `yaml:"expect"`
	Card      *savedCard            `yaml:"card,omitempty"`
}

type savedCard struct {
	Term  any `yaml:"term"`
	Means any `yaml:"means"`
	Saw   any `yaml:"saw,omitempty"`
	Next  any `yaml:"next,omitempty"`
}

// saveWorld lists the settings that affect the plan.
func saveWorld(p *Plan) yaml.MapSlice {
	w, r := p.World, p.World.Redis
	var tree yaml.MapSlice
	for _, z := range w.Tree {
		item := yaml.MapItem{Key: z.Path, Value: asYAML(string(z.Data))}
		if z.Next != 0 {
			item.Value = yaml.MapSlice{{Key: "next", Value: z.Next}, {Key: "text", Value: item.Value}}
		}
		tree = append(tree, item)
	}
	return slices.DeleteFunc(yaml.MapSlice{
		{Key: "servers", Value: w.Servers}, {Key: "tick", Value: show(w.Tick)}, {Key: "timeout", Value: show(w.Timeout)},
		{Key: "latency", Value: show(w.Latency)}, {Key: "jitter", Value: show(w.Jitter)}, {Key: "tree", Value: tree},
		{Key: "lease", Value: show(r.Lease)}, {Key: "patience", Value: show(r.Patience)}, {Key: "disk", Value: r.Disk.String()},
		{Key: "lag", Value: show(r.Lag)}, {Key: "drift", Value: r.Drift}, {Key: "sentinels", Value: r.Sentinels},
		{Key: "down_after", Value: show(r.DownAfter)},
	}, func(item yaml.MapItem) bool { return !p.reads(item.Key.(string)) || item.Key == "tree" && tree == nil })
}

// savedParam is a parameter that has only one value left.
type savedParam struct {
	Default savedValue   `yaml:"default"`
	OneOf   []savedValue `yaml:"oneof,flow"`
}

// savedValue is a value whose text has quotes, whatever it is: or it might be taken for something else.
type savedValue struct{ any }

func (v savedValue) MarshalYAML() ([]byte, error) {
	if text, ok := v.any.(string); ok {
		return json.Marshal(text)
	}
	return []byte(show(v.any)), nil
}

const branched = " (branch)"

func (r *Recording) file() savedFile {
	p, s := r.Plan, r.Plan.Scenario
	title := s.Title
	if !p.searched { // which has a title of its own
		title = strings.TrimSuffix(title, branched) + branched
	}
	f := savedFile{
		Title: asYAML(title), Chapter: asYAML(s.Chapter), Source: s.Sources,
		Goal: asYAML(s.Goal), Tags: allAsYAML(s.Tags), Lock: asYAML(p.Lock), Scripts: s.carries(), Processes: p.Processes,
		World:  saveWorld(p),
		Expect: allAsYAML(r.facts()),
	}
	if r.Seed != 1 || p.World.Jitter > 0 {
		f.Seed = r.Seed
	}
	if len(r.Moves) > 0 { // what the lesson says, and is about, need not be so here
		f.Text, f.Tags = literally(r.history()), nil
	} else {
		f.Text, f.Card = literallyIfAny(p.Text), r.card()
	}
	if len(p.Locks) > 1 {
		f.Locks = p.Locks
	}
	f.Job = savedTasks(p.Jobs[""])
	if len(p.Jobs) > 1 {
		f.Processes = p.savedJobs()
	} else if names := processNames(len(p.Processes)); slices.Equal(names, p.Processes) {
		f.Processes = len(names)
	}
	script := saver{file: &f, params: p.Params, events: r.Boundary(0)}
	for _, a := range r.acts {
		script.add(a)
	}
	for _, a := range p.Always {
		script.keep(a.formula)
		f.Always = append(f.Always, asYAML(a.Text))
	}
	if len(f.Script) == 0 {
		script.step("until", Ended.String())
	}
	return f
}

// card is the lesson's, with what it says of this run.
func (r *Recording) card() *savedCard {
	c := r.Plan.Card
	if c.Term == "" {
		return nil
	}
	return &savedCard{asYAML(c.Term), literally(c.Means), literallyIfAny(r.Result.Saw), literallyIfAny(c.Hint)}
}

// history says what this run is: of which scenario it is a branch, and what was done when.
func (r *Recording) history() string {
	var b strings.Builder
	fmt.Fprintf(&b, "A branch of %s:\n", r.Plan.Scenario.known())
	for _, m := range r.Moves {
		at := r.Trace.End()
		if m.At < r.Trace.Len() {
			at = r.Trace.Cursor().At(m.At).At
		}
		fmt.Fprintf(&b, "\n- %v s: %v", at, m)
	}
	return b.String()
}

// facts are what the run came to.
func (r *Recording) facts() []string {
	facts := []string{
		fmt.Sprintf("max_holders == %d", r.Result.MaxHolders),
		fmt.Sprintf("session.expired == %d", r.Result.Session.Expired),
	}
	acquired, _ := json.Marshal(r.Result.Acquired)
	if all := "acquired == " + string(acquired); len(all) <= longestExpression {
		return append(facts, all)
	}
	return append(facts, fmt.Sprintf("len(acquired) == %d", len(r.Result.Acquired)))
}
