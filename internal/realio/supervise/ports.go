package supervise

import "errors"

// IsPortInUse reports whether a listener failed because another has its port. Windows has its own error code for this.
func IsPortInUse(err error) bool { return errors.Is(err, errAddressInUse) }
