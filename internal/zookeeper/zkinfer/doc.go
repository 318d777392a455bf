// Package zkinfer infers a ZooKeeper server's znodes and watches from observed traffic. The result is partial, because
// changes by other clients are visible only through replies and watch events.
package zkinfer
