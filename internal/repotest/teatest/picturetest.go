package teatest

import (
	"fmt"
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"
)

// This file finds flaws in the plain text of a picture.

// PictureFlaws describes the boxes that are broken or that touch. Pass only the lines of the picture, because the panes below it
// touch by design.
func PictureFlaws(lines []string) (faults []string) {
	grid := make([][]string, len(lines))
	for y, line := range lines {
		grid[y] = cellsOf(ansi.Strip(line))
	}
	for y, line := range grid {
		if strings.Contains(strings.Join(line, ""), "][") {
			faults = append(faults, fmt.Sprintf("line %d: two bars touch", y+1))
		}
		for x := range line {
			switch right := topRight(line, x); {
			case right == 0:
			case !isClosed(grid[y+1:], x, right):
				faults = append(faults, fmt.Sprintf("line %d: the box at column %d is broken", y+1, x+1))
			case right+1 < len(line) && topRight(line, right+1) > 0:
				faults = append(faults, fmt.Sprintf("line %d: the box at column %d touches the next", y+1, x+1))
			}
		}
	}
	return faults
}

// cellsOf splits a line into cells. The second half of a wide character is "".
func cellsOf(line string) (cells []string) {
	for line != "" {
		char, w := ansi.FirstGraphemeCluster(line, ansi.GraphemeWidth)
		line = line[len(char):]
		if w > 0 {
			cells = append(append(cells, char), make([]string, w-1)...)
		}
	}
	return cells
}

// topRight returns the column of the top right corner of the box that starts at column x, or 0 if none starts there. A wire
// has the same corners, but between two upper ones it always has a branch that leads up.
func topRight(line []string, x int) int {
	if line[x] != "╭" && line[x] != "╔" {
		return 0
	}
	for right := x + 1; right < len(line); right++ {
		switch line[right] {
		case "╮", "╗":
			return right
		case "╯", "┴", "┤", "┼", "▲", "△", "╳", "╱", "▼":
			return 0
		}
	}
	return len(line) // the corner is missing
}

// isClosed reports whether the lines below the top of a box have both of its sides, down to its bottom corners.
func isClosed(below [][]string, left, right int) bool {
	sides := []string{"│", "┆", "║"}
	for _, line := range below {
		if right >= len(line) {
			return false
		}
		if corners := line[left] + line[right]; corners == "╰╯" || corners == "╚╝" {
			return true
		}
		if !slices.Contains(sides, line[left]) || !slices.Contains(sides, line[right]) {
			return false
		}
	}
	return false
}
