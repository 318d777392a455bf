# The generated files. "make generate" rewrites all of them, and "make generate FILES=NAME" one group. Read the diff before you
# commit it.

GROUPS = golden screens commands comparison claims bundle libraries
.PHONY: all $(GROUPS)
all: $(GROUPS)
	$(MAKE) simulator

# The transcripts of the lessons, the expected errors and the screens of the panes. Stored traces are baselines, and stay as they are.
golden:
	go test ./scenarios -run 'Golden|^TestInvalid(Scenarios|Recipes)$$' -count=1 -update
	go test ./internal/record/tracefile -run '^TestLegacyTranscripts$$' -count=1 -update
	go test ./internal/presentation/pane -count=1 -update

# docs/screens.md, the storyboards and the READMEs' pictures.
screens:
	go test ./tui -run '^Test(ScreensDocIsUpToDate|ReadmeScreenIsUpToDate|Storyboards|RealStoryboards)$$' -count=1 -update

# docs/commands.md, and the help text to translate.
commands:
	go test ./cmd/lockstep -run '^TestCommandReference$$' -count=1 -update

# docs/comparison.md, from a run of every lock under every fault.
comparison:
	go test ./internal/course/matrix -run '^TestComparisonDocIsUpToDate$$' -count=1 -update

# docs/claims.md.
claims:
	go test ./internal/course/claims -run '^TestClaimsDocIsUpToDate$$' -count=1 -update

# internal/page/dist, from internal/page/js. It needs Node.js.
bundle:
	$(MAKE) internal/page/node_modules/.package-lock.json
	cd internal/page && npm run --silent bundle

# docs/libraries.md, from a fault at each message of each client library's lock. It needs those libraries.
libraries:
	LOCKSTEP_REAL=require go test ./internal/repotest/libraries -run '^TestLibrariesDocIsUpToDate$$' -count=1 -update
