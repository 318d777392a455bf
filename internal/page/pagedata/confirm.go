package pagedata

import (
	"lockstep/internal/backend/realclock"
	"lockstep/internal/backend/replayable"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
)

// This file gives a page the command that confirms a run on real servers, which a browser cannot start.

var confirmText = i18n.Area("confirmpage")

// maxCommandLinkLength keeps the link within the 128 KiB that Linux allows for one argument.
const maxCommandLinkLength = 100_000

// A ConfirmOffer is the data of js/confirm.js. It has its own labels, so that pages without an offer do not embed them.
type ConfirmOffer struct {
	Title string `json:"title"`
	Text  string `json:"text"` // introduces the command, or says why there is none

	Link     string `json:"link,omitempty"` // the command's argument
	Copy     string `json:"copy,omitempty"`
	Copied   string `json:"copied,omitempty"`
	Selected string `json:"selected,omitempty"` // replaces Copied if the page may not use the clipboard
}

// ConfirmOfferFor returns the offer for a run. It returns nil unless rec is a complete run whose order of events the simulator chose,
// and real servers can repeat it.
func ConfirmOfferFor(rec *scenarios.Recording) *ConfirmOffer {
	if rec == nil || rec.Real() || rec.Stopped != nil {
		return nil
	}
	if !replayable.DependsOnOrder(rec.Plan, rec.Moves) || realclock.Check(rec) != nil {
		return nil
	}
	if rec.Result.Requests["total"] == 0 { // a server would have no part in the run
		return nil
	}
	service := realclock.Product(rec)
	title, text := confirmText.T("title", "service", service), confirmText.T("text")
	if realclock.Applies(rec) {
		text = confirmText.T("text.timed", "service", service)
	}
	link, err := rec.Link(0)
	if err != nil || len(link) > maxCommandLinkLength {
		return &ConfirmOffer{Title: title, Text: confirmText.T("too-long")}
	}
	return &ConfirmOffer{Title: title, Text: text,
		Link: link, Copy: confirmText.T("copy"), Copied: confirmText.T("copied"), Selected: confirmText.T("selected")}
}
