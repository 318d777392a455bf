// Package faultmatrix tests every fault on every backend. It contains only tests.
package faultmatrix
