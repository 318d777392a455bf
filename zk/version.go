package zk

import "errors"

// This file names the ZooKeeper versions that Lockstep models, and the rules in which they differ.
//
// Code asks for a rule, such as [Version.KeepsWatchModes], and never compares versions. The comment of each rule names
// the issue that changed it, which is at https://issues.apache.org/jira/browse/ followed by its key.

// A Version is a modelled version of the ZooKeeper server. The zero value is the default.
type Version uint8

const (
	V380 Version = iota // 3.8.0
	V39                 // 3.9, as of 3.9.3
)

// Versions lists the modelled versions, oldest first.
var Versions = []Version{V380, V39}

// releases describes the release that each version is compared with.
var releases = [...]struct{ name, series, number, built string }{
	V380: {name: "3.8.0", series: "3.8", number: "3.8.0", built: "02/25/2022 08:49 UTC"},
	V39:  {name: "3.9", series: "3.9", number: "3.9.3", built: "2024-10-17 23:17 UTC"},
}

// ParseVersion returns the version for a series, such as "3.9", or for the modelled release of that series, such as "3.9.3".
// It rejects other releases, because they can differ: 3.8.4 has some of the rules of 3.9.
func ParseVersion(text string) (Version, error) {
	for _, v := range Versions {
		if text == releases[v].series || text == releases[v].number {
			return v, nil
		}
	}
	return 0, errors.New("expected 3.8.0 or 3.9, the versions that Lockstep models")
}

// String returns the name by which users select v.
func (v Version) String() string { return releases[v].name }

// Release returns the number of the release that v is compared with, such as "3.9.3".
func (v Version) Release() string { return releases[v].number }

// Banner returns the version that a server reports in its four-letter commands.
func (v Version) Banner() string { return v.Release() + "-lockstep, built on " + releases[v].built }
