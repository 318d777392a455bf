package golocks

// A mistake selects one deviation from a correct lock. The code branches on each
// mistake in one place, and Mistaken describes the consequences.
type mistake int

const (
	noMistake mistake = iota

	// Mistakes of queueLock.
	sortsWholeNames
	ignoresMissingPredecessor
	skipsRecheck
	retriesCreateBlindly
	cleansUpWithEndedContext
	skipsOwnZnodeCheck
	staysBusyAfterError
	monitorOmitsDone
	monitorUsesLockContext

	// Mistakes of singleLock.
	rejectsExistingParent
	createsPersistentZnode
	assumesCreateSucceeded
	returnsClaimError
	deletesHolderOnTimeout
	breaksOldLock
	deletesWithoutCheck
	checksThenDeletes

	// Mistakes of pollingLock.
	usesFailedListing
	checksOnlyPreviousNumber
	trustsListOrder
	triesDeleteOnce
	releasesOnlyOnce
)
