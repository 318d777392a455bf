package page_test

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/rpc"
	"os"
	"os/exec"
	"slices"
	"sync"

	"lockstep/internal/i18n"
	"lockstep/internal/page/simulator"
)

// This file runs package simulator as native code, for the stand-in worker of standin_test.go. A process has one display
// language, so each language gets a copy of the test binary, which answers on its standard output.

// simulatorLanguage is the environment variable that makes the test binary serve simulators. Its value is their language.
const simulatorLanguage = "LOCKSTEP_TEST_SIMULATOR"

// A WorkerRequest is a message from a page to its worker.
type WorkerRequest struct {
	Worker   string `json:"worker"` // unique among all pages
	Language string `json:"language"`
	Request  string `json:"request"` // a simulator.Request
}

// A WorkerReply has the messages with which a worker answers a request.
type WorkerReply struct {
	Progress []int  `json:"progress"`
	Response string `json:"response"`
}

// A nativeWorker has the state of one page's worker. A page sends one request at a time.
type nativeWorker struct {
	simulator simulator.Simulator
	ctx       context.Context
	terminate context.CancelFunc
}

// Workers is the RPC service of a simulator process.
type Workers struct {
	running sync.Map // from an ID to a *nativeWorker
	replies sync.Map // from a stateless request to its WorkerReply
}

// isStateless reports whether the response to a request is independent of the requests before it.
func isStateless(request string) bool {
	var r simulator.Request
	return json.Unmarshal([]byte(request), &r) == nil && slices.Contains([]string{"grade", "replays", "challenge"}, r.Ask)
}

// Ask handles a request as worker/main.go does. It computes the reply to a stateless request only for the first test.
func (s *Workers) Ask(r WorkerRequest, reply *WorkerReply) error {
	if known, ok := s.replies.Load(r.Request); ok {
		*reply = known.(WorkerReply)
		return nil
	}
	w := s.worker(r.Worker)
	postProgress := func(n int) { reply.Progress = append(reply.Progress, n) }
	w.simulator.StagesPassed = postProgress
	w.simulator.FinishProgress = postProgress
	reply.Response = string(w.simulator.Handle(w.ctx, []byte(r.Request)))
	if w.ctx.Err() == nil && isStateless(r.Request) {
		s.replies.Store(r.Request, *reply)
	}
	return nil
}

// Terminate cancels the request that a worker is handling, and discards its state.
func (s *Workers) Terminate(r WorkerRequest, _ *bool) error {
	if w, ok := s.running.LoadAndDelete(r.Worker); ok {
		w.(*nativeWorker).terminate()
	}
	return nil
}

func (s *Workers) worker(id string) *nativeWorker {
	if w, ok := s.running.Load(id); ok {
		return w.(*nativeWorker)
	}
	w := new(nativeWorker)
	w.ctx, w.terminate = context.WithCancel(context.Background())
	s.running.Store(id, w)
	return w
}

// A duplex joins two pipes into a connection.
type duplex struct {
	io.Reader
	io.WriteCloser
}

// serveSimulators is the main function of a simulator process. It returns once the tests have ended.
func serveSimulators(language string) {
	i18n.Use(language)
	if err := rpc.Register(new(Workers)); err != nil {
		panic(err)
	}
	rpc.ServeConn(duplex{os.Stdin, os.Stdout})
}

// A simulatorProcess is a running copy of the test binary.
type simulatorProcess struct {
	*rpc.Client
	cmd *exec.Cmd
}

// simulatorProcesses has a process for each language that a page has used.
var simulatorProcesses = struct {
	sync.Mutex
	byLanguage map[string]simulatorProcess
}{byLanguage: map[string]simulatorProcess{}}

// callWorkers calls a method of [Workers] in the process for the request's language, which it starts if necessary.
func callWorkers(method string, r WorkerRequest, reply any) error {
	p, err := simulatorProcessFor(r.Language)
	if err != nil {
		return err
	}
	return p.Call("Workers."+method, r, reply)
}

func simulatorProcessFor(language string) (simulatorProcess, error) {
	simulatorProcesses.Lock()
	defer simulatorProcesses.Unlock()
	if p, ok := simulatorProcesses.byLanguage[language]; ok {
		return p, nil
	}
	program, err := os.Executable()
	if err != nil {
		return simulatorProcess{}, err
	}
	cmd := exec.Command(program)
	cmd.Env = append(os.Environ(), simulatorLanguage+"="+language, "GOGC=400")
	cmd.Stderr = os.Stderr
	requests, inErr := cmd.StdinPipe()
	replies, outErr := cmd.StdoutPipe()
	if err := errors.Join(inErr, outErr); err != nil {
		return simulatorProcess{}, err
	}
	if err := cmd.Start(); err != nil {
		return simulatorProcess{}, err
	}
	p := simulatorProcess{rpc.NewClient(duplex{replies, requests}), cmd}
	simulatorProcesses.byLanguage[language] = p
	return p, nil
}

func stopSimulatorProcesses() {
	simulatorProcesses.Lock()
	defer simulatorProcesses.Unlock()
	for _, p := range simulatorProcesses.byLanguage {
		p.cmd.Process.Kill()
		p.cmd.Wait()
	}
}
