package cmdline

import (
	"os"
	"strings"
	"unsafe"

	"golang.org/x/sys/windows"
)

// detect returns the shell that started this process. If there is none, as after a double click, it returns the shell that
// Windows opens by default.
func detect() Shell {
	switch strings.ToLower(parentName()) {
	case "cmd.exe":
		return Cmd
	case "pwsh.exe":
		return PowerShell
	}
	return WindowsPowerShell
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
