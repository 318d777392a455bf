package zkcli

import (
	"fmt"
	"slices"
	"strconv"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// createMode returns the mode and the time to live that the options of create select.
func createMode(a arguments) (mode zk.Mode, ttl int64, err error) {
	ephemeral, sequential, container := a.has('e'), a.has('s'), a.has('c')
	switch {
	case container && (ephemeral || sequential):
		return 0, 0, cliError("-c cannot be combined with -s or -e. Containers cannot be ephemeral or sequential.")
	case a.has('t'):
		return ttlMode(a)
	case container:
		return zk.Container, 0, nil
	case ephemeral && sequential:
		return zk.EphemeralSequential, 0, nil
	case ephemeral:
		return zk.Ephemeral, 0, nil
	case sequential:
		return zk.PersistentSequential, 0, nil
	}
	return zk.Persistent, 0, nil
}

func ttlMode(a arguments) (mode zk.Mode, ttl int64, err error) {
	switch ttl, err = strconv.ParseInt(a.options['t'], 10, 64); {
	case err != nil:
		return 0, 0, cliError("-t argument must be a long value")
	case a.has('e'):
		return 0, 0, cliError("TTLs cannot be used with Ephemeral znodes")
	case a.has('c'):
		return 0, 0, cliError("TTLs cannot be used with Container znodes")
	case ttl <= 0 || ttl > zk.MaxTTL:
		return 0, 0, cliError(fmt.Sprint("ttl must be positive and cannot be larger than: ", int64(zk.MaxTTL)))
	case a.has('s'):
		return zk.PersistentSequentialTTL, ttl, nil
	}
	return zk.PersistentTTL, ttl, nil
}

func (t *Terminal) create(a arguments) error {
	mode, ttl, err := createMode(a)
	if err != nil {
		return err
	}
	path, acl := a.operands[0], zk.OpenACL
	var data []byte
	if len(a.operands) > 1 {
		data = []byte(a.operands[1])
	}
	if len(a.operands) > 2 {
		acl = t.parseACL(a.operands[2])
	}
	fullPath := path
	if mode.IsSequential() {
		fullPath += "1"
	}
	if err := checkPath(fullPath); err != nil {
		return err
	}
	var created string
	if err = t.checkACLRequest(path, acl); err == nil {
		created, err = t.client.Create(path, data, mode, zk.WithACL(acl...), zk.WithTTL(ttl))
		err = withPath(err, path)
	}
	if e, ok := err.(keeperError); ok && e.code == zk.ErrInvalidACL {
		t.print("%v", e) // zkCli reports this error twice
	}
	if err == nil {
		t.print("Created %s", created)
	}
	return err
}

func (t *Terminal) set(a arguments) error {
	path := a.operands[0]
	version, err := a.int32('v', zk.AnyVersion)
	if err == nil {
		err = t.checkRequest(path)
	}
	if err != nil {
		return err
	}
	stat, err := t.client.Set(path, []byte(a.operands[1]), version)
	if err != nil {
		return withPath(err, path)
	}
	if a.has('s') {
		t.printStat(stat)
	}
	if extra := a.operands[2:]; len(extra) > 0 {
		t.hintAtExtraWord("set", extra[0], "hint.extra_words")
	}
	return nil
}

// hintAtExtraWord explains the first word that a command has ignored. A number is meant as a version, and any other word gets the
// hint with the given key.
func (t *Terminal) hintAtExtraWord(command, word, key string) {
	if _, err := strconv.Atoi(word); err == nil {
		t.hint("hint.ignored_version", "command", command, "version", word)
		return
	}
	t.hintAtArguments(key)
}

func (t *Terminal) delete(a arguments) error {
	path := a.operands[0]
	if len(a.operands) > 1 {
		t.print("'delete path [version]' has been deprecated. Please use 'delete [-v version] path' instead.")
		t.hintAtExtraWord("delete", a.operands[1], "hint.one_path")
	}
	version, err := a.int32('v', zk.AnyVersion)
	if err == nil {
		err = t.checkRequest(path)
	}
	if err != nil {
		return err
	}
	if path == "/" { // a server refuses this too, but not if the client has a chroot
		return keeperError{zk.ErrBadArguments, path}
	}
	return withPath(t.client.Delete(path, version), path)
}

const errPartialDelete = cliError("Failed to delete some node(s) in the subtree!")

// deleteAll deletes a subtree from the leaves up, in batches that each succeed or fail as a whole.
func (t *Terminal) deleteAll(a arguments) error {
	size, err := a.int32('b', 1000)
	if err != nil {
		return cliError("-b argument must be an int value")
	}
	paths, err := t.subtree(a.operands[0])
	if err != nil {
		return err
	}
	var deletes []zk.Request
	for _, path := range slices.Backward(paths) {
		deletes = append(deletes, &zk.DeleteRequest{Path: path, Version: zk.AnyVersion})
	}
	if size <= 0 {
		size = int32(len(deletes))
	}
	for batch := range slices.Chunk(deletes, int(size)) {
		if *wire.PathOf(batch[len(batch)-1]) == "/" { // see delete
			return errPartialDelete
		}
		if _, err := t.client.Multi(batch...); err != nil {
			return errPartialDelete
		}
	}
	return nil
}
