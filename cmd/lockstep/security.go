package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"lockstep/internal/backend"
	"lockstep/internal/realio/userio"
	"lockstep/internal/text/textfile"
	"lockstep/internal/zookeeper/zkclient"
)

const authEnvVar = "LOCKSTEP_ZK_AUTH"

// securityFlags holds the credentials and TLS flags of the commands that connect to an existing ensemble. No flag takes
// a secret as its value, because other users can see a command line.
type securityFlags struct {
	authFile, caFile, certFile, keyFile string
	tls, skipHostname                   bool
}

var securityFlagNames = []string{"auth-file", "tls", "tls-ca", "tls-cert", "tls-key", "tls-skip-hostname"}

func (f *securityFlags) register(cmd *cobra.Command) {
	fs := cmd.Flags()
	fs.StringVar(&f.authFile, "auth-file", "", "read ZooKeeper digest credentials from `file`, one user:password per line (default: $"+authEnvVar+")")
	fs.BoolVar(&f.tls, "tls", false, "connect to ZooKeeper with TLS; implied by the other --tls flags")
	fs.StringVar(&f.caFile, "tls-ca", "", "trust the CA certificates in this PEM `file` instead of the system's")
	fs.StringVar(&f.certFile, "tls-cert", "", "present the client certificate in this PEM `file`")
	fs.StringVar(&f.keyFile, "tls-key", "", "read the client's private key from this PEM `file` (default: the --tls-cert file)")
	fs.BoolVar(&f.skipHostname, "tls-skip-hostname", false, "verify the server's certificate, but not its host name (with --tls-ca)")
}

// parseTarget parses a value of --on. For an existing ensemble, it adds the credentials and TLS settings to the target.
// For any other target, it rejects the security flags and ignores the credentials in the environment.
func (f *securityFlags) parseTarget(cmd *cobra.Command, on string) (*backend.Target, error) {
	target, err := backend.Parse(on)
	if err != nil {
		return nil, err
	}
	if err := target.CheckSystem(); err != nil {
		return nil, err
	}
	if target.Existing() {
		target.Dialer, err = f.dialer(cmd)
		return target, err
	}
	for _, name := range securityFlagNames {
		if cmd.Flags().Changed(name) {
			return nil, fmt.Errorf("--%s applies only to an existing ensemble; use --on zk://host:port", name)
		}
	}
	return target, nil
}

// dialer returns a dialer with the credentials and TLS settings from the flags and the environment. Its errors never
// include the contents of the files that it reads.
func (f *securityFlags) dialer(cmd *cobra.Command) (*zkclient.Dialer, error) {
	s := zkclient.Security{TLS: f.tls, SkipHostname: f.skipHostname}
	for _, file := range []struct {
		flag, path string
		data       *[]byte
	}{{"tls-ca", f.caFile, &s.CA}, {"tls-cert", f.certFile, &s.Cert}, {"tls-key", f.keyFile, &s.Key}} {
		if !cmd.Flags().Changed(file.flag) {
			continue
		}
		if file.path == "" { // probably an unset shell variable; do not fall back to plaintext
			return nil, fmt.Errorf("--%s: the file name is empty", file.flag)
		}
		text, err := readSecretFile(cmd.Context(), file.flag, file.path, maxPEMSize)
		if err != nil {
			return nil, err
		}
		s.TLS, *file.data = true, []byte(text)
	}
	switch {
	case s.TLS && !f.tls && cmd.Flags().Changed("tls"):
		return nil, errors.New("--tls=false cannot be used with the other --tls flags")
	case s.SkipHostname && s.CA == nil: // otherwise any certificate from a public CA would be accepted
		return nil, errors.New("--tls-skip-hostname requires --tls-ca")
	case s.Key != nil && s.Cert == nil:
		return nil, errors.New("--tls-key requires --tls-cert")
	case s.Key == nil:
		s.Key = s.Cert
	}
	var err error
	if s.Digests, err = readDigests(cmd.Context(), f.authFile); err != nil {
		return nil, err
	}
	return zkclient.NewDialer(s)
}

// readDigests reads user:password credentials from a file or, if file is empty, from the environment.
func readDigests(ctx context.Context, file string) (digests [][]byte, err error) {
	text := os.Getenv(authEnvVar)
	if file != "" {
		if text, err = readSecretFile(ctx, "auth-file", file, maxAuthSize); err != nil {
			return nil, err
		}
		if problem := textfile.CheckEncoding(text); problem != nil {
			return nil, fmt.Errorf("%s:%w", file, problem)
		}
	}
	for i, line := range strings.Split(text, "\n") {
		if strings.TrimSpace(line) == "" {
			continue
		}
		if strings.Index(line, ":") < 1 {
			return nil, fmt.Errorf("%s:%d: expected user:password", cmp.Or(file, authEnvVar), i+1)
		}
		digests = append(digests, []byte(strings.TrimSuffix(line, "\r")))
	}
	if file != "" && digests == nil {
		return nil, fmt.Errorf("%s is empty; expected user:password", file)
	}
	return digests, nil
}

const (
	maxAuthSize = 64 << 10
	maxPEMSize  = 4 << 20 // a system's CA bundle is a few hundred kB
)

// readSecretFile returns the text of the file that a flag names. The file may be a pipe.
func readSecretFile(ctx context.Context, flag, path string, maxSize int) (string, error) {
	text, err := userio.Await(ctx, func() (string, error) {
		f, err := os.Open(path)
		if failed, ok := errors.AsType[*fs.PathError](err); ok && resemblesSecret(path) {
			return "", fmt.Errorf("%w; expected the name of a file, not its contents", failed.Err)
		}
		if err != nil {
			return "", err
		}
		defer f.Close()
		data, err := io.ReadAll(io.LimitReader(f, int64(maxSize)+1))
		if len(data) > maxSize {
			return "", fmt.Errorf("%s is larger than %d kB", path, maxSize>>10)
		}
		return textfile.Decode(string(data)), err
	})
	if err != nil {
		return "", fmt.Errorf("--%s: %w", flag, err)
	}
	return text, nil
}

// resemblesSecret reports whether path looks like user:password or PEM text rather than a file name.
func resemblesSecret(path string) bool {
	return strings.Contains(path[len(filepath.VolumeName(path)):], ":") || strings.Contains(path, "-----BEGIN")
}
