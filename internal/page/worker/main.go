//go:build js

// Worker is the WebAssembly entry point of the simulator. worker.js starts it in a web worker.
package main

import (
	"context"
	"runtime/debug"
	"syscall/js"

	"lockstep/internal/i18n"
	"lockstep/internal/page/simulator"
)

// The garbage collector shares the worker's one thread with the checker, so it runs less often than usual. The limit
// makes it run more often again before the memory grows large, because WebAssembly never returns any.
const (
	gcPercent   = 800
	memoryLimit = 256 << 20
)

func main() {
	if t := js.Global().Get("translation"); t.Truthy() {
		folder, files := map[string]string{}, js.Global().Get("Object").Call("entries", t.Get("files"))
		for i := range files.Length() {
			folder[files.Index(i).Index(0).String()] = files.Index(i).Index(1).String()
		}
		i18n.Install(t.Get("tag").String(), folder)
	}
	debug.SetGCPercent(gcPercent)
	debug.SetMemoryLimit(memoryLimit)
	postProgress := func(n int) { js.Global().Call("postMessage", n) }
	s := simulator.Simulator{StagesPassed: postProgress, FinishProgress: postProgress}
	js.Global().Set("answer", js.FuncOf(func(_ js.Value, args []js.Value) any {
		return string(s.Handle(context.Background(), []byte(args[0].String())))
	}))
	js.Global().Call("ready")
	select {}
}
