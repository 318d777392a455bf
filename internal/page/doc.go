// Package page renders a run as a self-contained HTML file that works without a server. A page shows the same steps and
// explanations as the terminal player, and can embed the simulator so that users can modify the run.
//
// # Data and pictures
//
// Package internal/page/pagedata converts a run to JSON, which this package embeds in the page. Package internal/presentation/scene/svg lays out
// the topology view in Go, and the modules in internal/page/js only display and animate its shapes. style.go defines the kinds
// of window for which the style sheets have layouts. keys.go embeds the table of keys, which js/keys.js reads.
// js/swipe.js decides which swipes step a lesson, and js/double-tap.js drops a tap that was aimed at the previous screen.
//
// # The playground
//
// A playground adds internal/page/worker, the simulator compiled to WebAssembly. Every action there produces a new link, so the
// browser's Back button acts as undo, except for a Run in an exercise. Pages insert the simulator's output as text, never as markup.
//
// js/work.js owns the learner's code, and js/kept.js lists its earlier texts with their grades. js/versions.js stores both
// that code and shell sessions so that tabs cannot overwrite each other's. Navigation stores no code.
// js/simulator.js orders the requests, and interrupts one that nobody is waiting for.
//
// The simulator embeds only English, and each page supplies its own translation. A page grades all stages of an
// exercise in order in one worker, because two workers are no faster on two cores.
//
// # The site
//
// Go renders the course from course.html, and scripts add only the stored progress. They reach the storage through
// js/local.js, because from disk it may be that of a shared frame. js/search.js repeats the scoring of package
// internal/i18n/search.
//
// Before other scripts read a page's address, js/pasted.js removes what another site has added to it. That file lists the
// site's own query parameters.
package page
