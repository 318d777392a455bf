package zkcli

import (
	"errors"
	"strings"

	"lockstep/zk"
)

// permissions lists the letters of the permissions, in the order in which zkCli prints them.
var permissions = []struct {
	letter rune
	perm   zk.Perm
}{{'c', zk.PermCreate}, {'d', zk.PermDelete}, {'r', zk.PermRead}, {'w', zk.PermWrite}, {'a', zk.PermAdmin}}

// parseACL parses entries of the form scheme:id:perm, separated by commas. It reports and skips what is invalid.
func (t *Terminal) parseACL(text string) (acl []zk.ACL) {
	entries := strings.Split(text, ",")
	for text != "" && len(entries) > 0 && entries[len(entries)-1] == "" { // as Java's String.split does
		entries = entries[:len(entries)-1]
	}
	for _, entry := range entries {
		first, last := strings.IndexByte(entry, ':'), strings.LastIndexByte(entry, ':')
		if first == last {
			t.print("%s does not have the form scheme:id:perm", entry)
			continue
		}
		acl = append(acl, zk.ACL{Scheme: entry[:first], ID: entry[first+1 : last], Perms: t.parsePerms(entry[last+1:])})
	}
	return acl
}

func (t *Terminal) parsePerms(letters string) (perms zk.Perm) {
	for _, letter := range letters {
		var perm zk.Perm
		for _, p := range permissions {
			if p.letter == letter {
				perm = p.perm
			}
		}
		if perm == 0 {
			t.print("Unknown perm type: %c", letter)
		}
		perms |= perm
	}
	return perms
}

// checkACLRequest is like checkConnected, and also rejects an empty ACL as the Java client does.
func (t *Terminal) checkACLRequest(path string, acl []zk.ACL) error {
	if len(acl) == 0 {
		return keeperError{code: zk.ErrInvalidACL}
	}
	return t.checkConnected(path)
}

// escapeID encodes an ACL's id as ZooKeeper's records print it.
var escapeID = strings.NewReplacer("%", "%25", ",", "%2C", "}", "%7D").Replace

func (t *Terminal) getACL(a arguments) error {
	path := a.operands[0]
	if err := t.checkRequest(path); err != nil {
		return err
	}
	acl, stat, err := t.client.GetACL(path)
	if err != nil {
		return withPath(err, path)
	}
	for _, entry := range acl {
		var letters []rune
		for _, p := range permissions {
			if entry.Perms&p.perm != 0 {
				letters = append(letters, p.letter)
			}
		}
		t.print("'%s,'%s\n: %s", entry.Scheme, escapeID(entry.ID), string(letters))
	}
	if a.has('s') {
		t.printStat(stat)
	}
	return nil
}

func (t *Terminal) setACL(a arguments) error {
	path, acl := a.operands[0], t.parseACL(a.operands[1])
	version, err := a.int32('v', zk.AnyVersion)
	if err == nil {
		err = checkPath(path)
	}
	if err != nil {
		return err
	}
	set := func(path string) (stat zk.Stat, err error) {
		if err = t.checkACLRequest(path, acl); err == nil {
			stat, err = t.client.SetACL(path, acl, version)
		}
		return stat, withPath(err, path)
	}
	if !a.has('R') {
		stat, err := set(path)
		if err == nil && a.has('s') {
			t.printStat(stat)
		}
		return err
	}
	var failures strings.Builder // zkCli prints them without separators
	var refused refusal
	err = t.walk(path, false, func(path string) {
		if refused != nil {
			return
		}
		if _, err := set(path); err != nil && !errors.As(err, &refused) {
			failures.WriteString(err.Error())
		}
	})
	if failures.Len() > 0 {
		t.print("%s", &failures)
	}
	if refused != nil {
		return refused
	}
	return err
}
