package main

import (
	"errors"
	"fmt"
	"strings"

	"github.com/goccy/go-yaml"

	"lockstep/internal/i18n"
)

// addLesson extracts the prose of a scenario. Entries are named after the scenario's YAML keys, and numbered where a
// key can repeat.
func (c corpus) addLesson(name, data string) error {
	var root yaml.MapSlice
	err := yaml.UnmarshalWithOptions([]byte(data), &root, yaml.UseOrderedMap())
	file, counts := "lessons/"+name+".txt", map[string]int{}
	add := func(key, text string, shared bool) { err = errors.Join(err, c.addTemplate(file, key, text, shared)) }
	numbered := func(key string) string {
		counts[key]++
		return fmt.Sprint(key, counts[key])
	}
	var tags []string
	walk("", "", root, func(parent, key, text string) {
		switch {
		case parent == "choices" || key == "choices":
			add(numbered("choice"), text, false) // the translation of "yes" or "none" depends on the question
		case parent == "scripts" || key == "lock" && strings.Contains(text, "\n"):
			err = errors.Join(err, c.addRecipe(name, text))
		case parent == "mend" && key == "ask":
			add("exercise", text, true)
		case parent == "stages" && key == "name":
			add(numbered("stage"), text, true)
		case key == "tags":
			tags = append(tags, text)
		case key == "about":
			add("param."+parent, text, true)
		case key == "text":
			i18n.MapParagraphs(text, func(paragraph string) string {
				add(numbered(key), paragraph, true)
				return paragraph
			})
		case key == "title", key == "chapter", key == "goal", parent == "card" && key != "when" && (key == "term" || strings.Contains(text, " ")):
			add(key, text, true)
		case key == "say", key == "part", key == "conclude", key == "stop", key == "ask", key == "because", key == "hints", key == "questions":
			add(numbered(strings.TrimSuffix(key, "s")), text, true)
		}
	})
	add("tags", strings.Join(tags, ", "), false)
	return err
}

// addMistakes extracts the sentences of a list of mistakes that tasks share.
func (c corpus) addMistakes(name, data string) error {
	var mistakes []struct{ Say string }
	err := yaml.Unmarshal([]byte(data), &mistakes)
	for i, m := range mistakes {
		err = errors.Join(err, c.addTemplate("lessons/task-mistakes-"+name+".txt", fmt.Sprint("say", i+1), m.Say, true))
	}
	return err
}

// walk calls visit for each string in a YAML value, passing the two innermost mapping keys that enclose the string.
func walk(parent, key string, value any, visit func(parent, key, text string)) {
	switch v := value.(type) {
	case string:
		visit(parent, key, v)
	case []any:
		for _, item := range v {
			walk(parent, key, item, visit)
		}
	case yaml.MapSlice:
		for _, item := range v {
			walk(key, fmt.Sprint(item.Key), item.Value, visit)
		}
	}
}

func (c corpus) addClaims(_, data string) error {
	const file = "lessons/claims.txt"
	var claims []struct {
		Statement string `yaml:"says"`
		Runs      []struct {
			Condition   string `yaml:"if"`
			Observation string `yaml:"saw"`
		}
	}
	err := yaml.Unmarshal([]byte(data), &claims)
	for _, claim := range claims {
		key := c.slug(file, claim.Statement)
		err = errors.Join(err, c.addTemplate(file, key, claim.Statement, true))
		for i, r := range claim.Runs {
			err = errors.Join(err, c.addTemplate(file, fmt.Sprint(key, ".if", i+1), r.Condition, true),
				c.addTemplate(file, fmt.Sprint(key, ".saw", i+1), r.Observation, true))
		}
	}
	return err
}
