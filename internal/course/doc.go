// Package course arranges lessons, tasks, challenges and exercises into chapters. The terminal UI and the site both
// present it.
//
// The chapters are in course.yaml, and their text is in the "course" messages. The tests fail if an item uses a term or
// a shell option before its introduction, or if an exercise passes without its own fix.
//
// Both front ends store the position beside each activity's progress. [Successors] maps the position of an item that
// has left the course.
package course
