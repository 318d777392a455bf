package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"lockstep/internal/backend"
	"lockstep/internal/i18n"
	"lockstep/internal/text/mistake"
	"lockstep/scenarios"
	"lockstep/zk"
)

const (
	setUsage  = "set a scenario parameter as `name=value`, such as n=50 (repeatable)"
	seedUsage = "random seed (default: the scenario's seed, or 1)"
)

// runFlags holds the flags shared by the commands that run scenarios.
type runFlags struct {
	targetSpec string
	target     *backend.Target // parsed value of --on, set before the command runs
	set        []string
	seed       uint64
	format     string
	security   securityFlags
	linkedStep int // the step that the opened link refers to, or 0; set by loadRecording
}

func (f *runFlags) register(cmd *cobra.Command, formats ...string) {
	fs := cmd.Flags()
	addOnFlag(cmd, &f.targetSpec, cmp.Or(f.targetSpec, "sim"))
	f.security.register(cmd)
	fs.StringArrayVar(&f.set, "set", nil, setUsage)
	fs.Uint64Var(&f.seed, "seed", 0, seedUsage)
	cmd.RegisterFlagCompletionFunc("set", completeParams)
	addFlagCheck(cmd, func() (err error) {
		if f.target, err = f.security.parseTarget(cmd, f.targetSpec); err == nil {
			f.target.Log = logTo(cmd)
		}
		return err
	})
	addFormatFlag(cmd, &f.format, formats...)
}

// logTo returns a function that translates a diagnostic, and prints it to the command's standard error.
func logTo(cmd *cobra.Command) func(string) {
	return func(text string) { cmd.PrintErrln("lockstep:", i18n.Diagnostic(text)) }
}

// addFormatFlag registers the --format flag, which accepts the given formats.
func addFormatFlag(cmd *cobra.Command, format *string, formats ...string) {
	cmd.Flags().StringVar(format, "format", "text", "output format: "+strings.Join(formats, ", "))
	cmd.RegisterFlagCompletionFunc("format", cobra.FixedCompletions(formats, cobra.ShellCompDirectiveNoFileComp))
	addFlagCheck(cmd, func() error {
		if !slices.Contains(formats, *format) {
			return fmt.Errorf("--format %s: expected %s", *format, mistake.Either(formats))
		}
		return nil
	})
}

// addOnFlag registers the --on flag, which selects the backend. A command that can use the simulator does so by default.
func addOnFlag(cmd *cobra.Command, on *string, defaultValue string) {
	usage := backend.RealUsage
	all := []string{"real", "ensemble:1", "ensemble:3", "ensemble:5", "zk://"}
	if defaultValue == "sim" {
		usage = backend.Usage
		all = slices.Insert(all, 0, "sim")
	}
	cmd.Flags().StringVar(on, "on", defaultValue, "where to run: "+usage)
	cmd.RegisterFlagCompletionFunc("on", cobra.FixedCompletions(all, cobra.ShellCompDirectiveNoSpace))
}

// completeParams completes the parameter names of the scenario on the command line.
func completeParams(_ *cobra.Command, args []string, prefix string) ([]string, cobra.ShellCompDirective) {
	var names []string
	if len(args) > 0 {
		if s, err := scenarios.Find(args[0]); err == nil {
			for _, p := range s.Params {
				if strings.HasPrefix(p.Name, prefix) {
					names = append(names, fmt.Sprintf("%s=\t%s", p.Name, p.About))
				}
			}
		}
	}
	return names, cobra.ShellCompDirectiveNoSpace | cobra.ShellCompDirectiveNoFileComp
}

// bind returns the plan for a scenario, with parameter values from --set and from any extra name=value pairs.
func (f *runFlags) bind(s *scenarios.Scenario, extra ...string) (*scenarios.Plan, error) {
	values, err := f.paramValues(extra...)
	if err != nil {
		return nil, err
	}
	return bindAndWarn(s, values)
}

// bindAndWarn returns the plan for a scenario with the given parameter values. It prints the plan's warnings.
func bindAndWarn(s *scenarios.Scenario, values map[string]string) (*scenarios.Plan, error) {
	plan, err := s.Bind(values)
	if err != nil {
		return nil, err
	}
	warnings.watch(plan)
	return plan, nil
}

// hasParam reports whether --set assigns the named parameter.
func (f *runFlags) hasParam(name string) bool {
	return slices.ContainsFunc(f.set, func(pair string) bool { return strings.HasPrefix(pair, name+"=") })
}

// paramValues parses the values of --set and any extra name=value pairs.
func (f *runFlags) paramValues(extra ...string) (map[string]string, error) {
	values := map[string]string{}
	for _, pair := range slices.Concat(f.set, extra) {
		name, value, ok := strings.Cut(pair, "=")
		if !ok || name == "" {
			return nil, fmt.Errorf("--set %s: expected name=value, such as n=50", pair)
		}
		values[name] = value
	}
	return values, nil
}

// runPlan runs a plan on the backend that --on selects. The caller must close the backend.
func (f *runFlags) runPlan(ctx context.Context, p *scenarios.Plan, keepEvents bool, progress ...func(events int)) (*scenarios.Result, scenarios.Backend, error) {
	b, err := f.target.Open(ctx, p, p.Setup(f.seed, keepEvents))
	if err != nil {
		return nil, nil, err
	}
	report, done := f.runProgress(p, b)
	result, err := scenarios.Run(ctx, p, b, f.seed, append(progress, report)...)
	done()
	if err != nil {
		b.Close()
		return nil, nil, err
	}
	return result, b, nil
}

// zooKeeperFlag is the value of --zookeeper.
type zooKeeperFlag struct{ *zk.Version }

func (f zooKeeperFlag) Type() string { return "version" }

func (f zooKeeperFlag) Set(text string) (err error) {
	*f.Version, err = zk.ParseVersion(text)
	return err
}

// addZooKeeperFlag adds --zookeeper, which selects the version that an in-memory server follows.
func addZooKeeperFlag(cmd *cobra.Command, version *zk.Version, usage string) {
	cmd.Flags().Var(zooKeeperFlag{version}, "zookeeper", usage)
	var names []string
	for _, v := range zk.Versions {
		names = append(names, v.String())
	}
	cmd.RegisterFlagCompletionFunc("zookeeper", cobra.FixedCompletions(names, cobra.ShellCompDirectiveNoFileComp))
}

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
