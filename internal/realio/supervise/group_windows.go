package supervise

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"unsafe"

	"golang.org/x/sys/windows"
)

// A Group is a child and its descendants. They belong to a job object, whose processes Windows kills when its last
// handle closes. Only this process has a handle, so they are killed however it exits.
type Group struct {
	Stdin io.WriteCloser

	closeJob func()
	state    *os.ProcessState
	done     chan struct{}
}

// StartGroup runs a command in the current directory and in a new job. When the command exits, the rest of the job is
// killed.
func (*Guard) StartGroup(command []string, stdout, stderr *os.File) (*Group, error) {
	job, err := newJob()
	if err != nil {
		return nil, fmt.Errorf("creating a job object: %w", err)
	}
	closeJob := sync.OnceFunc(func() { windows.CloseHandle(job) })
	childStdin, stdin, err := os.Pipe()
	if err != nil {
		closeJob()
		return nil, err
	}
	defer childStdin.Close()
	child, err := startInJob(job, command, [3]*os.File{childStdin, stdout, stderr})
	if err != nil {
		closeJob()
		stdin.Close()
		return nil, fmt.Errorf("cannot run %s: %w", command[0], err)
	}
	p := &Group{Stdin: stdin, closeJob: closeJob, done: make(chan struct{})}
	go func() {
		p.state, _ = child.Wait() // fails only for an invalid handle
		closeJob()
		stdin.Close()
		close(p.done)
	}()
	return p, nil
}

// Wait waits for the command to exit and returns its status.
func (p *Group) Wait() *os.ProcessState {
	<-p.done
	return p.state
}

// Kill kills the job and waits for the command to exit.
func (p *Group) Kill() {
	p.closeJob()
	<-p.done
}

// newJob returns a job object whose processes are killed when it is closed.
func newJob() (windows.Handle, error) {
	job, err := windows.CreateJobObject(nil, nil)
	if err != nil {
		return 0, err
	}
	var limits windows.JOBOBJECT_EXTENDED_LIMIT_INFORMATION
	limits.BasicLimitInformation.LimitFlags = windows.JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE
	_, err = windows.SetInformationJobObject(job, windows.JobObjectExtendedLimitInformation,
		uintptr(unsafe.Pointer(&limits)), uint32(unsafe.Sizeof(limits)))
	if err != nil {
		windows.CloseHandle(job)
		return 0, err
	}
	return job, nil
}

// jobListAttribute is PROC_THREAD_ATTRIBUTE_JOB_LIST, which package windows lacks.
const jobListAttribute = 0x0002000D

// startInJob creates a process that belongs to the job from the start. Package exec could add it only afterwards, when
// it may already have children, or this process may have been killed.
func startInJob(job windows.Handle, command []string, stdio [3]*os.File) (*os.Process, error) {
	path, err := exec.LookPath(command[0])
	if err != nil {
		return nil, err
	}
	program, err := windows.UTF16PtrFromString(path)
	if err != nil {
		return nil, err
	}
	// For a batch file, cmd.exe reads the name again from the command line, and would take "./name" for a switch.
	line, err := windows.UTF16PtrFromString(windows.ComposeCommandLine(append([]string{filepath.FromSlash(path)}, command[1:]...)))
	if err != nil {
		return nil, err
	}
	self := windows.CurrentProcess()
	var inherited [3]windows.Handle
	for i, file := range stdio {
		err := windows.DuplicateHandle(self, windows.Handle(file.Fd()), self, &inherited[i], 0, true, windows.DUPLICATE_SAME_ACCESS)
		if err != nil {
			return nil, err
		}
		defer windows.CloseHandle(inherited[i])
	}
	attributes, err := windows.NewProcThreadAttributeList(2)
	if err != nil {
		return nil, err
	}
	defer attributes.Delete()
	// Without this list, the child would also inherit the pipes of any sibling that starts at the same time.
	if err := attributes.Update(windows.PROC_THREAD_ATTRIBUTE_HANDLE_LIST, unsafe.Pointer(&inherited), unsafe.Sizeof(inherited)); err != nil {
		return nil, err
	}
	if err := attributes.Update(jobListAttribute, unsafe.Pointer(&job), unsafe.Sizeof(job)); err != nil {
		return nil, err
	}
	startup := windows.StartupInfoEx{ProcThreadAttributeList: attributes.List()}
	startup.Cb = uint32(unsafe.Sizeof(startup))
	startup.Flags = windows.STARTF_USESTDHANDLES
	startup.StdInput = inherited[0]
	startup.StdOutput = inherited[1]
	startup.StdErr = inherited[2]
	const flags = windows.EXTENDED_STARTUPINFO_PRESENT | windows.CREATE_NEW_PROCESS_GROUP // a new group ignores Ctrl-C
	var created windows.ProcessInformation
	if err := windows.CreateProcess(program, line, nil, nil, true, flags, nil, nil, &startup.StartupInfo, &created); err != nil {
		return nil, err
	}
	defer windows.CloseHandle(created.Thread)
	defer windows.CloseHandle(created.Process) // the ID cannot be reused while this handle is open
	return os.FindProcess(int(created.ProcessId))
}
