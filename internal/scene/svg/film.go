package svg

import (
	"cmp"
	"slices"

	"lockstep/internal/scene"
	"lockstep/trace"
)

const (
	maxWaves = 8 // in the three seconds of a step, more could not be followed

	// maxSingleMessages is the number of messages in a step up to which a user can step through them one by one.
	maxSingleMessages = 60

	// maxStillClients bounds the time and space that a film spends on pictures from the middle of steps, each of which
	// counts once for each client. Later messages travel over the picture of their step's end.
	maxStillClients = 2000
)

// Film is a sequence of pictures for a web page. A shape that several frames share is stored once. The script that
// displays a film is page/js/topology.js.
type Film struct {
	Width  int       `json:"width"`
	Height int       `json:"height"` // height of the tallest frame
	Shapes []Element `json:"shapes"`
	Frames []Frame   `json:"frames"`

	byKey        map[any][]int // indexes in Shapes, by data-key or data-path
	stillClients int
}

// Frame is the picture at the end of a step, and the messages that lead to it. Its numbers are indexes in Film.Shapes.
type Frame struct {
	Shapes []int   `json:"shapes"`
	Text   string  `json:"text"`
	Stills [][]int `json:"stills,omitempty"` // pictures from the middle of the step
	Waves  []Beat  `json:"waves,omitempty"`  // plays the step
	Each   []Beat  `json:"each,omitempty"`   // one message each; omitted if the waves are the same, or there are too many
}

// A Beat is some messages that travel together.
type Beat struct {
	Flights []int `json:"flights"`
	Still   int   `json:"still"` // the picture meanwhile, as an index in Frame.Stills, or -1 for that of the frame
}

// NewFilm returns an empty film whose scenes are drawn at the given width.
func NewFilm(width int) *Film { return &Film{Width: width, byKey: map[any][]int{}} }

// Add draws a scene as the next frame.
func (f *Film) Add(s *scene.Scene) {
	p := Draw(s, f.Width)
	f.Width, f.Height = p.Width, max(f.Height, p.Height)
	f.Frames = append(f.Frames, Frame{Text: p.Text, Shapes: f.store(p.Shapes)})
}

// AddStep adds a scene to each film, with the messages of its step. It moves c, which must be a cursor of the scene's
// trace.
func AddStep(s *scene.Scene, hops []scene.Hop, c *trace.Cursor, name Labeler, films ...*Film) {
	waves, scenes := scene.Waves(hops, maxWaves), map[int]*scene.Scene{}
	for _, f := range films {
		f.Add(s)
		frame, stills := &f.Frames[len(f.Frames)-1], map[int]int{}
		beat := func(wave []scene.Hop) Beat {
			h := wave[0]
			if h.Joined { // so that every client that takes part has started
				h = wave[len(wave)-1]
			}
			event := h.Event
			if _, drawn := stills[event]; !drawn && f.stillClients < maxStillClients {
				if scenes[event] == nil {
					scenes[event] = s.Before(c, h)
				}
				f.stillClients += len(s.Clients)
				stills[event] = frame.addStill(f.store(Draw(scenes[event], f.Width).Shapes))
			}
			behind, still := s, -1
			if i, drawn := stills[event]; drawn {
				behind, still = scenes[event], i
			}
			return Beat{f.store(flights(behind, float64(f.Width), wave, name)), still}
		}
		for _, wave := range waves {
			frame.Waves = append(frame.Waves, beat(wave))
		}
		if len(waves) < len(hops) && len(hops) <= maxSingleMessages {
			for single := range slices.Chunk(hops, 1) {
				frame.Each = append(frame.Each, beat(single))
			}
		}
	}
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
		key := cmp.Or(shape.Attrs["data-key"], shape.Attrs["data-path"])
		i := slices.IndexFunc(f.byKey[key], func(known int) bool { return f.Shapes[known].equal(shape) })
		if i < 0 {
			i = len(f.byKey[key])
			f.byKey[key], f.Shapes = append(f.byKey[key], len(f.Shapes)), append(f.Shapes, shape)
		}
		indexes = append(indexes, f.byKey[key][i])
	}
	return indexes
}
