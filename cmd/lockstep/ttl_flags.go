package main

import (
	"strconv"

	"github.com/spf13/pflag"
)

// addTTLFlags adds --ttl, which lets an in-memory server accept TTL znodes, and its negation. The last of them wins.
func addTTLFlags(f *pflag.FlagSet, ttl *bool) {
	f.BoolVar(ttl, "ttl", false, "accept TTL znodes, as a server with extendedTypesEnabled does")
	f.Var(negatedFlag{f, "ttl"}, "no-ttl", "reject TTL znodes, as ZooKeeper does by default")
	f.Lookup("no-ttl").NoOptDefVal = "true"
}

// A negatedFlag sets the named boolean flag to the opposite of its own value.
type negatedFlag struct {
	flags *pflag.FlagSet
	name  string
}

func (f negatedFlag) Type() string { return "bool" }

func (f negatedFlag) String() string { return "false" }

func (f negatedFlag) Set(text string) error {
	value, err := strconv.ParseBool(text)
	if err != nil {
		return err
	}
	return f.flags.Set(f.name, strconv.FormatBool(!value))
}
