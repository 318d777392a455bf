// Package tracelaws checks that a trace does not contradict itself. It is for tests, and accepts simulated and real runs.
//
// The laws hold for any lock, however wrong, because they describe the network, the servers and the record itself. A
// violation is therefore a bug in a backend. The constants of type [Law] list them, and each has a file that gives its
// reason and its exemptions.
//
// A trace records some events later than they happened: a real server's reply is read after it was written. The laws
// therefore judge a reply by what the trace showed when its request arrived.
package tracelaws
