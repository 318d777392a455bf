package trace

import "lockstep/trace/fault"

// EnumNames lists the names of each enumerated type's constants, indexed by value. Exports and trace files use these names
// because the numbers can differ between versions, so a released name must never change.
type EnumNames struct {
	Role       []string `json:"role"`
	Kind       []string `json:"kind"`
	Class      []string `json:"class"`
	Op         []string `json:"op"`
	Phase      []string `json:"phase"`
	ConnState  []string `json:"view"`
	Health     []string `json:"life"`
	ZnodeMode  []string `json:"znode_mode"`
	WatchKind  []string `json:"watch_kind"`
	Session    []string `json:"session_state"`
	KeyKind    []string `json:"key_kind,omitempty"`
	ServerRole []string `json:"duty,omitempty"`
	Purpose    []string `json:"aim,omitempty"`
	Work       []string `json:"work,omitempty"`
	Fault      []string `json:"fault,omitempty"`
	Server     []string `json:"server_mode,omitempty"`
}

// AllEnumNames returns the names of all enumerated values.
func AllEnumNames() EnumNames {
	return EnumNames{
		Role: roleNames[:], Kind: kindNames[:], Class: classNames[:], Op: opNames[:], Phase: phaseNames[:],
		ConnState: connStateNames[:], Health: healthNames[:], ZnodeMode: znodeModeNames[:], WatchKind: watchKindNames[:],
		Session: sessionStateNames[:], KeyKind: keyKindNames[:], ServerRole: serverRoleNames[:],
		Purpose: purposeNames[:], Work: workNames[:], Fault: fault.Words(), Server: serverModeNames[:],
	}
}
