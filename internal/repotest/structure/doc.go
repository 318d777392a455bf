// Package structure tests the repository as a whole: the rules in docs/architecture.md, the references and the glossary in the
// documentation, and that the program builds for Windows and macOS.
package structure
