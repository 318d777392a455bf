package cmdline

import (
	"os"
	"strings"
	"unsafe"

	"golang.org/x/sys/windows"
)

// detect returns Cmd if cmd.exe started this process. Otherwise, as after a double click, it returns PowerShell, which is
// the shell that Windows opens by default.
func detect() Shell {
	if strings.EqualFold(parentName(), "cmd.exe") {
		return Cmd
	}
	return PowerShell
}

// parentName returns the file name of the parent process, or "" if it is unknown.
func parentName() string {
	snapshot, err := windows.CreateToolhelp32Snapshot(windows.TH32CS_SNAPPROCESS, 0)
	if err != nil {
		return ""
	}
	defer windows.CloseHandle(snapshot)
	parent := uint32(os.Getppid())
	var process windows.ProcessEntry32
	process.Size = uint32(unsafe.Sizeof(process))
	for err = windows.Process32First(snapshot, &process); err == nil; err = windows.Process32Next(snapshot, &process) {
		if process.ProcessID == parent {
			return windows.UTF16ToString(process.ExeFile[:])
		}
	}
	return ""
}
