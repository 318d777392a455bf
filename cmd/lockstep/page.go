package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"lockstep/cmd/lockstep/internal/export"
	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/page"
	"lockstep/internal/realio/userio"
	"lockstep/scenarios"
)

func newPageCmd() *cobra.Command {
	var c runFlags
	var all, playground bool
	out := export.File{Flag: "output"}
	cmd := &cobra.Command{
		Use:   "page SCENARIO",
		Short: "Export a run as an interactive web page",
		Long: `Export a run as a single HTML file that you can open locally, publish on a web
server, or embed in a slide. Readers step through the run and answer its quiz
questions, as in the player. SCENARIO is a lesson name, a scenario (.yaml), a
lock recipe (.star), a saved run (.trace), or a link.

With --playground, readers can also inject faults, change parameters and edit
the lock's code. This needs the browser simulator. To include it, run
"go generate ./internal/page" in Lockstep's source before you build.

"page shell" exports the interactive shell, and "page shell TASK" a guided task.
The page of a simulated shell session continues it. These need the simulator too.

With --all, the command writes an index and a page for each lesson to a
directory, with the playground, shell and tasks if the simulator is available.
Each page is written in every language; --lang chooses that of index.html.`,
		Example: `  lockstep page herd -o herd.html
  lockstep page queue --set n=3 -o queue.html
  lockstep page shell queue -o task.html
  lockstep page --all -o site
  lockstep page my-lock.star -o my-lock.html
  lockstep page broken.trace -o broken.html`,
		Args: func(cmd *cobra.Command, args []string) error {
			if all {
				return requireNoArgs(cmd, args)
			}
			if len(args) == 2 && args[0] == shellArg {
				return nil
			}
			return requireOneScenario(cmd, args)
		},
		ValidArgsFunction: completeScenarios,
		RunE: func(cmd *cobra.Command, args []string) error {
			switch {
			case out.Path == "" && all:
				return errors.New("page --all: missing output directory; add -o DIRECTORY")
			case out.Path == "":
				return fmt.Errorf("page %s: missing output file; add -o FILE", args[0])
			case all:
				return writeSite(cmd, out, playground)
			}
			if err := out.Check(); err != nil {
				return err
			}
			write, err := c.pageFor(cmd, args, playground)
			if err != nil {
				return err
			}
			defer elapsedProgress(runText.T("progress.page"))()
			return buildAndWrite(cmd.Context(), out, write)
		},
	}
	f := cmd.Flags()
	f.StringVarP(&out.Path, "output", "o", "", "`path` of the output file, or of the directory with --all")
	f.BoolVar(&out.Force, "force", false, "overwrite existing files")
	f.BoolVar(&all, "all", false, "export every lesson, with an index page")
	f.BoolVar(&playground, "playground", false, "embed the simulator so that readers can change the run (adds 11 to 15 MB)")
	f.StringArrayVar(&c.set, "set", nil, setUsage)
	f.Uint64Var(&c.seed, "seed", 0, seedUsage)
	cmd.RegisterFlagCompletionFunc("set", completeParams)
	addLockFlag(cmd)
	markExclusive(cmd, "all", "set", "seed", lockFlag)
	return cmd
}

// buildAndWrite creates a file only once its content is complete, so that a process that is killed meanwhile leaves
// nothing behind. It returns as soon as ctx ends, even in the middle of a long step.
func buildAndWrite(ctx context.Context, file export.File, content func(io.Writer) error) error {
	built, err := userio.Await(ctx, func() (*bytes.Buffer, error) {
		var buf bytes.Buffer
		return &buf, content(&buf)
	})
	if err != nil {
		return file.Wrap(err)
	}
	return file.Write(ctx, func(w io.Writer) error {
		_, err := built.WriteTo(w)
		return err
	})
}

// loadRecording opens a saved run or a link, or else runs the named scenario in the simulator and records it.
func (f *runFlags) loadRecording(cmd *cobra.Command, name string) (*scenarios.Recording, error) {
	if isSavedRun(name) {
		rec, step, err := openSavedRun(cmd, name, "set", "seed")
		f.linkedStep = step
		return rec, err
	}
	s, err := loadScenario(cmd, name)
	if err != nil {
		return nil, err
	}
	plan, err := f.bind(s)
	if err != nil {
		return nil, err
	}
	return f.recordPlan(cmd, plan)
}

// recordPlan runs a plan in the simulator, with its own lock.
func (f *runFlags) recordPlan(cmd *cobra.Command, plan *scenarios.Plan) (*scenarios.Recording, error) {
	if hasOtherLock(cmd) { // even --quiet keeps the events, so there is no cheaper command
		report, done := recordingProgress(nil, 0)
		defer done()
		return scenarios.Record(cmd.Context(), plan, f.seed, nil, report)
	}
	return record(cmd.Context(), plan, f.seed)
}

// hasSimulator reports whether this build includes the browser simulator. It is a variable so that tests can cover both
// cases.
var hasSimulator = page.HasSimulator

// partialSiteWarning says what a site lacks without the browser simulator, and how to build that.
func partialSiteWarning() string {
	items := course.Items()
	missing := 0
	for _, item := range items {
		if item.IsInteractive() {
			missing++
		}
	}
	return i18n.Area("page").T("course.partial.warning", "missing", missing, "all", len(items))
}

// writeSite writes the pages of all lessons to a directory.
func writeSite(cmd *cobra.Command, dir export.File, needPlayground bool) error {
	if !hasSimulator() {
		if needPlayground {
			return page.ErrNoSimulator
		}
		cmd.PrintErrln(partialSiteWarning())
	}
	if err := os.MkdirAll(dir.Path, 0o777); err != nil {
		return dir.Wrap(err)
	}
	fileNamed := func(name string) export.File {
		file := dir
		file.Path = filepath.Join(dir.Path, name)
		return file
	}
	defer elapsedProgress(runText.T("progress.site"))()
	// A refusal must not leave half a site, so every file is checked before any is written.
	check := func(name string, _ func(io.Writer) error) error { return fileNamed(name).Check() }
	if err := page.MultilingualSite(cmd.Context(), check); err != nil {
		return err
	}
	return page.MultilingualSite(cmd.Context(), func(name string, content func(io.Writer) error) error {
		return buildAndWrite(cmd.Context(), fileNamed(name), content)
	})
}
