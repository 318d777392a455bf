package zkclient

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
)

// Security holds the credentials and TLS settings for an ensemble. It contains secrets, so it must not be logged. It
// holds the contents of the certificate and key files rather than their names, so that the settings can be passed to
// another process.
type Security struct {
	Digests      [][]byte // credentials of the form user:password
	TLS          bool     // connect with TLS; the fields below apply only if it is set
	CA           []byte   // PEM certificates to trust; nil for those of the system
	Cert, Key    []byte   // PEM client certificate and its key; nil for none
	SkipHostname bool     // verify the server's certificate, but not the host name in it
}

// tlsConfig returns the TLS configuration, without a server name. Its errors never include a key.
func (s Security) tlsConfig() (*tls.Config, error) {
	config := &tls.Config{}
	if s.CA != nil {
		config.RootCAs = x509.NewCertPool()
		if !config.RootCAs.AppendCertsFromPEM(s.CA) {
			return nil, errors.New("--tls-ca: the file contains no valid PEM certificate" + keyStoreHint(s.CA))
		}
	}
	if s.Cert != nil {
		cert, err := keyPair(s.Cert, s.Key)
		if err != nil {
			return nil, err
		}
		config.Certificates = []tls.Certificate{cert}
	}
	if s.SkipHostname {
		config.InsecureSkipVerify = true // crypto/tls cannot skip only the host name; verifyChain checks the rest
		config.VerifyConnection = func(state tls.ConnectionState) error { return verifyChain(state.PeerCertificates, config.RootCAs) }
	}
	return config, nil
}

func verifyChain(chain []*x509.Certificate, roots *x509.CertPool) error {
	options := x509.VerifyOptions{Roots: roots, Intermediates: x509.NewCertPool()}
	for _, cert := range chain[1:] {
		options.Intermediates.AddCert(cert)
	}
	if _, err := chain[0].Verify(options); err != nil {
		return &tls.CertificateVerificationError{UnverifiedCertificates: chain, Err: err}
	}
	return nil
}

func keyPair(cert, key []byte) (tls.Certificate, error) {
	pair, err := tls.X509KeyPair(cert, key)
	switch {
	case err == nil:
	case !bytes.Contains(cert, []byte("BEGIN CERTIFICATE-")):
		err = errors.New("--tls-cert: the file contains no PEM certificate" + keyStoreHint(cert))
	case !bytes.Contains(key, []byte("PRIVATE KEY-")):
		err = errors.New("--tls-key: expected a file with the PEM private key of the client certificate" + keyStoreHint(key))
	case bytes.Contains(key, []byte("BEGIN ENCRYPTED")), bytes.Contains(key, []byte("Proc-Type: 4,ENCRYPTED")):
		err = errors.New("--tls-key: the key is encrypted; decrypt it with openssl pkey")
	default:
		err = fmt.Errorf("--tls-cert and --tls-key: %w", err)
	}
	return pair, err
}

// keyStoreHint returns a suffix for an error message that suggests converting data to PEM, or "" if data is empty or
// already PEM. Such a mistake is likely, because ZooKeeper's own tools usually keep certificates in key stores.
func keyStoreHint(data []byte) string {
	if len(data) == 0 || bytes.Contains(data, []byte("-----BEGIN")) {
		return ""
	}
	return "; convert a JKS, PKCS #12 or DER file to PEM first"
}
