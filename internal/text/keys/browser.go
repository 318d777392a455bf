package keys

// This file is the browser's half of the table. A page has buttons in place of a key bar, and leaves Tab to the browser.

var browserScreens = []*Screen{PageHome, PagePlayer, PageMoves, PageBoard, PageEditor, PageChallenge, PageShell}

// PageHome is the site's first page, with the course and the list of lessons.
var PageHome = &Screen{Name: "page-home", Bindings: []Binding{
	core(Previous), core(Next), core(Proceed), core(Back), core(Choose), core(Help), core(Leave),
}}

// PagePlayer steps through a run.
var PagePlayer = &Screen{Name: "page-player", Bindings: []Binding{
	core(Previous, "pgup"), core(Next, "space", "pgdown"), core(Up), core(Down), core(Proceed), core(Back), core(Choose),
	core(WhatIf), core(Code), core(Hint), core(Help, "i"), core(Leave),
	bind(PreviousMessage, "<", ","), bind(NextMessage, ">", "."), bind(PreviousKeyEvent, "N"), bind(NextKeyEvent, "n"),
	first, last, bind(Play, "p"), bind(View, "T", "t"), bind(Limits, "!"), copyText, bind(Edit, "E"), bind(Verify, "V"),
}}

// PageMoves is the what-if menu.
var PageMoves = &Screen{Name: "page-moves", Bar: []Action{Proceed, Up, Choose, Server, Setup, Back}, Bindings: []Binding{
	core(Previous), core(Next), core(Up), core(Down), core(Proceed), core(Back), core(Choose), core(Help), core(Leave),
	serverTab, bind(Setup, "S"),
}}

// PageBoard shows a verdict, and the run that it is about.
var PageBoard = &Screen{Name: "page-board", Bindings: []Binding{
	core(Previous), core(Next), core(Proceed), core(Back), core(Hint), core(Help, "i"), core(Leave),
	bind(PreviousMessage, "<", ","), bind(NextMessage, ">", "."), first, last, bind(Values, "v"), bind(Edit, "e", "E"),
	bind(Details, "d"), bind(OpenRun, "p"), bind(NextReplay, "n"), copyText, bind(Guide, "f1"),
}}

// PageEditor is the editor.
var PageEditor = &Screen{Name: "page-editor", IsTyped: true, Bar: []Action{Run, Guide, Back}, Bindings: []Binding{
	core(Back), bind(Run, "ctrl+enter", "ctrl+s"), bind(Guide, "f1"),
}}

// PageChallenge is the game in which the user breaks a lock.
var PageChallenge = &Screen{Name: "page-challenge", Bindings: []Binding{
	core(Previous), core(Next), core(Up), core(Down), core(Proceed), core(Back), core(Choose), core(Code), core(Hint), core(Help),
	core(Leave),
	bind(Undo, "u"), bind(Restart, "r"), bind(PreviousMessage, "<", ","), bind(NextMessage, ">", "."), first, last,
}}

// PageShell is the prompt of a task or the sandbox.
var PageShell = &Screen{Name: "page-shell", IsTyped: true, Bar: []Action{Proceed, Complete, Up, Back}, Bindings: []Binding{
	core(Up), core(Down), core(Proceed), core(Back), bind(Complete, "tab"),
}}
