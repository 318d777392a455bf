package svg

import (
	"slices"

	"lockstep/internal/presentation/scene"
	"lockstep/trace"
)

const (
	// maxSingleMessages is the number of messages in a step up to which a user steps through them one by one. In a longer
	// step, alike messages move together.
	maxSingleMessages = 150

	// maxStillMessages is the number of messages in a step up to which each travels over a picture of its own moment.
	maxStillMessages = 60

	// maxStillCost bounds the time and space that a film spends on pictures from the middle of steps; see stillCost. Later
	// messages travel over the picture of their step's end.
	maxStillCost = 2000
)

// Film is a sequence of pictures for a web page. A shape that several frames share is stored once. The script that
// displays a film is internal/page/js/topology.js.
type Film struct {
	Width  int       `json:"width"`
	Height int       `json:"height"` // height of the tallest frame
	Shapes []Element `json:"shapes"`
	Frames []Frame   `json:"frames"`

	byHash    map[uint64][]int // indexes in Shapes
	stillCost int
}

// Frame is the picture at the end of a step, and the messages that lead to it. Its numbers are indexes in Film.Shapes.
type Frame struct {
	Shapes []int   `json:"shapes"`
	Text   string  `json:"text"`
	Stills [][]int `json:"stills,omitempty"` // pictures from the middle of the step
	Waves  []Beat  `json:"waves,omitempty"`  // plays the step
	Each   []Beat  `json:"each,omitempty"`   // reaches every message; omitted if the waves do

	Spoilers []Spoiler `json:"spoilers,omitempty"`
}

// A Beat is some messages that travel together.
type Beat struct {
	Flight int `json:"flight"`          // one shape carries all its messages
	Still  int `json:"still"`           // the picture meanwhile, as an index in Frame.Stills, or -1 for that of the frame
	Event  int `json:"event,omitempty"` // the still shows the moment before this event
}

// NewFilm returns an empty film whose scenes are drawn at the given width.
func NewFilm(width int) *Film { return &Film{Width: width, byHash: map[uint64][]int{}} }

// FilmOf returns a film whose only frame is p.
func FilmOf(p Picture) *Film {
	f := NewFilm(p.Width)
	f.addFrame(p)
	return f
}

func (f *Film) addFrame(p Picture) {
	f.Width = p.Width
	f.Height = max(f.Height, p.Height)
	f.Frames = append(f.Frames, Frame{Text: p.Text, Shapes: f.store(p.Shapes), Spoilers: p.Spoilers})
}

// A Step is a scene with the messages that lead to it.
type Step struct {
	Scene *scene.Scene
	Hops  []scene.Hop
	Lead  trace.Node // the client that the narration follows, or trace.NoNode
	Label Labeler

	Lifelines Lifelines
}

// AddStep adds a step to each film. It moves c, which must be at the end of the step.
func AddStep(step Step, c *trace.Cursor, films ...*Film) {
	step.Scene.MarkStages(step.Hops)
	waves := scene.Waves(step.Hops, step.Lead)
	each := everyMessage(step.Hops)
	scenes := map[int]*scene.Scene{}
	sceneBefore := func(event int) *scene.Scene {
		if scenes[event] == nil {
			scenes[event] = step.Scene.Before(c, event)
		}
		return scenes[event]
	}
	for _, f := range films {
		f.addFrame(step.Lifelines.Draw(step.Scene, c, f.Width))
	}
	for _, f := range films {
		shot := shooting{
			step:        step,
			cursor:      c,
			film:        f,
			frame:       &f.Frames[len(f.Frames)-1],
			sceneBefore: sceneBefore,
			stills:      map[int]int{},
			backdrops:   map[*scene.Scene]*backdrop{},
		}
		shot.frame.Waves = shot.beats(waves, false)
		if beats := shot.beats(each, true); !slices.Equal(beats, shot.frame.Waves) {
			shot.frame.Each = beats
		}
	}
}

func everyMessage(hops []scene.Hop) []scene.Wave {
	if len(hops) > maxSingleMessages {
		return scene.Kinds(hops)
	}
	return slices.Collect(slices.Chunk(scene.Wave(hops), 1))
}

// A shooting draws the beats of one step for one film.
type shooting struct {
	step        Step
	cursor      *trace.Cursor
	film        *Film
	frame       *Frame
	sceneBefore func(event int) *scene.Scene
	stills      map[int]int // indexes in frame.Stills, by event
	backdrops   map[*scene.Scene]*backdrop
}

func (s *shooting) backdropOf(behind *scene.Scene) *backdrop {
	if s.backdrops[behind] == nil {
		stripHeight := s.step.Lifelines.size(s.film.Width).height()
		s.backdrops[behind] = newBackdrop(behind, float64(s.film.Width), stripHeight)
	}
	return s.backdrops[behind]
}

// beats draws each wave that the picture has room for. Background messages get a label only if labelsPeers is set,
// or if they are an election.
func (s *shooting) beats(waves []scene.Wave, labelsPeers bool) (beats []Beat) {
	event := 0
	for _, wave := range waves {
		event = max(event, wave[0].Moment()) // time never runs backwards
		beat := Beat{Still: -1}
		behind := s.step.Scene
		if len(waves) <= maxStillMessages && s.drawStill(event) {
			beat = Beat{Still: s.stills[event], Event: event}
			behind = s.sceneBefore(event)
		}
		text := ""
		if labelsPeers || !wave[0].IsBackground() {
			text = waveLabel(wave, s.step.Label)
		} else if slices.ContainsFunc(wave, func(h scene.Hop) bool { return h.Msg.Op == trace.Vote }) {
			text = scene.ElectionLabel()
		}
		if shape, visible := flight(s.backdropOf(behind), s.backdropOf(s.step.Scene), wave, text); visible {
			beat.Flight = s.film.store([]Element{shape})[0]
			beats = append(beats, beat)
		}
	}
	return beats
}

// drawStill adds the picture before an event to s.stills, and reports whether the film had room for it.
func (s *shooting) drawStill(event int) bool {
	if _, drawn := s.stills[event]; !drawn && s.film.stillCost < maxStillCost {
		s.film.stillCost += stillCost(s.step.Scene)
		before := s.sceneBefore(event)
		if s.step.Lifelines.Run != nil {
			s.cursor.Seek(event)
		}
		s.stills[event] = s.frame.addStill(s.film.store(s.step.Lifelines.Draw(before, s.cursor, s.film.Width).Shapes))
	}
	_, drawn := s.stills[event]
	return drawn
}

// stillCost counts one for each client, and one for each screenful of a tree, whose hidden znodes also take time.
func stillCost(s *scene.Scene) int {
	if s.Tree {
		return len(s.Clients) + len(s.Entries)/maxTreeRows
	}
	return len(s.Clients)
}

// addStill returns the index of a picture in f.Stills, adding it if it is new.
func (f *Frame) addStill(shapes []int) int {
	if i := slices.IndexFunc(f.Stills, func(still []int) bool { return slices.Equal(still, shapes) }); i >= 0 {
		return i
	}
	f.Stills = append(f.Stills, shapes)
	return len(f.Stills) - 1
}

// store returns the indexes of shapes in f.Shapes, adding those that are new.
func (f *Film) store(shapes []Element) []int {
	indexes := []int{}
	for _, shape := range shapes {
		hash := shape.hash()
		i := slices.IndexFunc(f.byHash[hash], func(known int) bool { return f.Shapes[known].equal(shape) })
		if i < 0 {
			i = len(f.byHash[hash])
			f.byHash[hash] = append(f.byHash[hash], len(f.Shapes))
			f.Shapes = append(f.Shapes, shape)
		}
		indexes = append(indexes, f.byHash[hash][i])
	}
	return indexes
}
