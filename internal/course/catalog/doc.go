// Package catalog lists what Lockstep offers besides its lessons: shell tasks, challenges, learning paths and claims. It
// also builds the search index over those and the lessons.
//
// It runs nothing, and must not import package scenarios, whose errors for an unknown name use the index.
package catalog
