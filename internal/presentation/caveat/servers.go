package caveat

import (
	"slices"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
)

// RealServers names the versions of the real servers that some runs have used. It returns "" if none is known. A run that has a
// verdict does not count, because the verdict names its server.
func RealServers(runs ...*scenarios.Result) string {
	var versions []string
	for _, r := range runs {
		if r.ServerVersion != "" && r.Verdict == nil && !slices.Contains(versions, r.ServerVersion) {
			versions = append(versions, r.ServerVersion)
		}
	}
	if versions == nil {
		return ""
	}
	return messages.T("servers", "versions", i18n.ListAll(versions))
}
