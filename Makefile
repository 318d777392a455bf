# make install  builds lockstep, including the browser playground, and installs it in GOBIN
# make test-short  runs the quick tests, which need only Go
# make test     runs all tests; those that need a missing server or client are skipped
# make check    runs gofmt, vet, staticcheck, go mod tidy -diff, ESLint and tsc
# make deps     installs the Debian packages for tests against real servers and clients, Node.js, and the npm packages (as root)
#
# CONTRIBUTING.md and docs/maintaining.md describe the other targets.

PACKAGES = zookeeper libzookeeper-java default-jdk-headless libcurator-recipes-java redis-server python3-kazoo python3-pytest python3-mock postgresql chromium
PACKAGES += maven libmaven-compiler-plugin-java libmaven-resources-plugin-java libmaven-dependency-plugin-java junit5
PACKAGES += $(if $(shell command -v npm),,nodejs npm)
PACKAGES += chromium-headless-shell groff-base man-db zip

.PHONY: all differential mutants spin speed install compat race race-build cross commands deps packages test simulator site check check-js bundle dist golden screens comparison claims libraries fuzz bench conformance kazoo gozookeeper programs crowd histories

all: check test

install: simulator
	go install $(if $(COMMIT),-ldflags='-X main.packageVersion=$(VERSION)') ./cmd/lockstep
	@echo "installed $$(go list -f '{{.Target}}' ./cmd/lockstep)"

deps: packages
	@$(MAKE) --no-print-directory page/node_modules/.package-lock.json

packages:
	@missing=""; for p in $(PACKAGES); do \
	  dpkg-query -W -f='$${Status}\n' $$p 2>/dev/null | grep -q 'install ok installed' || missing="$$missing $$p"; \
	done; \
	if [ -n "$$missing" ]; then \
	  echo "installing:$$missing"; \
	  apt-get update -q && DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends $$missing; \
	else echo "already installed: $(PACKAGES)"; fi

# TESTFLAGS are passed to go test, as in make test TESTFLAGS=-json.
test: simulator
	go test -timeout 1h $(TESTFLAGS) ./...

# test-short leaves out the tests that call sample.SkipIfShort, and those that need more than Go.
# It collects garbage rarely, because the linker and most tests have small heaps.
.PHONY: test-short
test-short:
	GOGC=1600 GOMEMLIMIT=1GiB LOCKSTEP_REAL=skip go test -short -vet=off $(TESTFLAGS) ./...

# test-build only fills the build cache, so that test and check can run side by side without compiling a package twice.
.PHONY: test-build exhaustive
test-build: simulator
	go list -export -test ./... >/dev/null

# exhaustive tries every case of the loops that use package internal/repotest/sample. make test and make race try a sample.
#   make exhaustive SAMPLE=7    tries the sample of another seed
SAMPLE = all
exhaustive: simulator cross
	LOCKSTEP_SAMPLE=$(SAMPLE) go test -timeout 1h ./check ./page ./scenarios ./tui/...
	LOCKSTEP_SAMPLE=$(SAMPLE) $(MAKE) --no-print-directory race

# simulator builds the WebAssembly files that later builds of lockstep embed for the playground.
simulator:
	go generate ./page

# site writes a static site with a page for each lesson.
site: simulator
	go run ./cmd/lockstep page --all --lang en --force -o site

# "go tool" would compile the standard library a second time, with flags of its own.
STATICCHECK = go run honnef.co/go/tools/cmd/staticcheck
check: check-js
	@unformatted=$$(gofmt -l . | grep -v '^page/node_modules/'); if [ -n "$$unformatted" ]; then echo "gofmt would change:"; echo "$$unformatted"; exit 1; fi
	go mod tidy -diff
	go vet -tags platforms ./...
	$(STATICCHECK) -tags platforms ./...

# check-js lints and type-checks the modules in page/js, and verifies that page/dist is up to date.
check-js: page/node_modules/.package-lock.json
	cd page && npm run --silent check

# bundle regenerates page/dist from page/js.
bundle: page/node_modules/.package-lock.json
	cd page && npm run --silent bundle

page/node_modules/.package-lock.json: page/package.json page/package-lock.json
	cd page && npm ci --ignore-scripts --no-audit --no-fund

# compat runs only the tests that guard what has been released.
compat:
	go test ./internal/repotest/compat ./cmd/lockstep ./cmd/lockstep/internal/program -run 'Released|Legacy'

# race runs the packages that share state between goroutines under the race detector.
# It skips their slowest tests. race-build only fills the build cache.
RACE = ./internal/real/liveredis ./internal/zkserver ./zktest ./realzk ./realzk/stuck ./realzk/ensemble/remote ./tui/userio
# Compiling takes longer than these tests, so inlining is off. SQLite is left out, because none of them runs SQL.
RACEFLAGS = -race -tags nosqlite -gcflags='all=-l -dwarf=false'
race:
	go test $(RACEFLAGS) -vet=off -short -skip '^TestServers' $(RACE)

race-build:
	go list $(RACEFLAGS) -export -deps -test $(RACE) >/dev/null

# cross checks that lockstep compiles and links for Windows and macOS. With a seed as SAMPLE, as in CI, it tries one of
# them. make test type-checks for both. There is no timeout, because CI runs this at the lowest priority.
cross:
	LOCKSTEP_SAMPLE=$(SAMPLE) go test -tags platforms ./internal/repotest/cross -run '^TestLinks$$' -count=1 -v -timeout 0

# commands regenerates docs/commands.md from the help text.
commands:
	go test ./cmd/lockstep -run '^TestCommandReference$$' -count=1 -update

# dist writes a binary and an archive for each system, a Debian package for Linux, and their checksums.
# The archives and packages include the manual.
# It needs tar, zip, dpkg-deb and sha256sum. VERSION defaults to what Git calls this commit, and MAINTAINER to its author.
#   make dist SYSTEMS=linux/amd64 VERSION=v1.2.3 MAINTAINER='Name <address>'
SYSTEMS = linux/amd64 linux/arm64 darwin/amd64 darwin/arm64 windows/amd64 windows/arm64
VERSION = $(or $(shell git describe --tags --match 'v[0-9]*' --dirty 2>/dev/null),v0.0.0-$(COMMIT))
COMMIT = $(or $(shell TZ=UTC git log -1 --format=%cd-%h --date=format-local:%Y%m%d%H%M%S --abbrev=12 2>/dev/null),unknown)
dist: simulator
	internal/packaging/dist.sh "$(VERSION)" $(SYSTEMS)

# dist-test installs the Debian package, the Linux archive and a clone of the last commit in a temporary directory, and
# uses each as an unprivileged user. It needs Debian or a derivative with lintian, which must report no error.
# SYSTEMS must include this machine's.
.PHONY: dist-test check-workflows
dist-test: dist
	internal/packaging/install-test.sh "$(VERSION)"

# check-workflows lints the GitHub workflows. It needs actionlint.
check-workflows:
	actionlint

# vulncheck reports the known vulnerabilities that the code can reach. It is not part of check or .ci/run, because it
# needs access to the Go vulnerability database.
.PHONY: vulncheck
vulncheck:
	go run golang.org/x/vuln/cmd/govulncheck@v1.10.0 ./...

# golden rewrites the golden transcripts. Read the diff before you commit it.
golden:
	go test ./scenarios -run Golden -update
	go test ./tui/pane -update

# screens regenerates the screen captures in docs/screens.md, and the READMEs' pictures.
screens:
	go test ./tui -run '^Test(ScreensDocIsUpToDate|ReadmeScreenIsUpToDate|Storyboards)$$' -count=1 -update

# comparison regenerates docs/comparison.md by running every lock against every fault.
comparison:
	go test ./scenarios/matrix -run '^TestComparisonDocIsUpToDate$$' -count=1 -update

# claims regenerates docs/claims.md.
claims:
	go test ./scenarios/claims -run '^TestClaimsDocIsUpToDate$$' -count=1 -update

# libraries regenerates docs/libraries.md by injecting a fault at each message of each client library's lock.
libraries:
	go test ./zktest/libraries -run '^TestLibrariesDocIsUpToDate$$' -count=1 -update

# differential checks generated recipes with both of the checker's engines and compares the verdicts.
#   make differential RECIPES=200
RECIPES = 2000
differential:
	go test ./check -run '^TestEnginesAgreeOnGeneratedRecipes$$' -count=1 -v -timeout 2h -check.recipes=$(RECIPES)

# laws adds harmless features, such as a timeout or a health check, to the correct and broken locks of
# check/testdata/laws, and checks that no verdict changes. make test checks a sample.
.PHONY: laws explorer
laws:
	GOGC=400 LOCKSTEP_SAMPLE=$(SAMPLE) go test ./check -run '^TestHarmlessFeaturesChangeNoVerdict$$' -count=1 -v -timeout 2h

# explorer compares the checker's search with an unreduced explorer, for two clients of each built-in lock and of each
# lock in check/testdata/laws and check/testdata/cases. CAP limits the explorer's states for one lock and one fault.
# make test checks a sample.
CAP = 4000
explorer:
	GOGC=400 LOCKSTEP_SAMPLE=$(SAMPLE) go test ./check -run '^TestExplorer' -count=1 -v -timeout 2h -check.cap=$(CAP)

# mutants checks that the checker rejects every mutant of the built-in locks that are not marked faulty, or that the
# mutant is listed in check/testdata/surviving-mutants.txt. make test checks a sample.
#   make mutants LOCKS='queue|redis'
LOCKS = .*
mutants:
	GOGC=400 go test ./check -run '^TestMutants$$/^($(LOCKS))$$' -count=1 -v -timeout 2h -check.mutants=1

# grades compares the grade of each mutant of the course's solutions with much deeper checks. make test checks a sample.
.PHONY: grades
grades:
	GOGC=400 go test ./check -run '^TestExerciseMutants$$' -count=1 -v -timeout 2h -check.mutants=1

# sweep checks what each lesson displays against the raw events, for every offered fault, parameter bound and
# swapped lock. It checks GENERATED random scenarios in the same way, whose seeds count up from FIRST.
#   make sweep LESSONS=generated GENERATED=100
.PHONY: sweep
LESSONS = .*
GENERATED = 2000
FIRST = 1
sweep:
	go test ./internal/repotest/sweep -run '^TestSweep(SwappedLocks)?$$/^($(LESSONS))$$' -count=1 -v -timeout 1h -sweep.all \
	  -sweep.generated=$(GENERATED) -sweep.seed=$(FIRST)

# moves makes every offered move at every step of every lesson, and CHAINS random series of moves for each lesson. It checks
# each driven run's display, link, saved scenario and trace file. make test checks a sample.
#   make moves LESSONS=queue CHAINS=100 FIRST=7
.PHONY: moves
CHAINS = 4
moves:
	GOGC=400 go test ./internal/repotest/sweep -run '^TestMoves$$/^($(LESSONS))$$' -count=1 -v -timeout 2h -sweep.all \
	  -sweep.chains=$(CHAINS) -sweep.seed=$(FIRST)

# limits runs every lock that is presented as working under every fault, and compares the results with
# internal/limits/limits.yaml. make test checks a part.
.PHONY: limits
limits:
	go test ./internal/limits -run '^TestDeclaredLimits$$' -count=1 -v -timeout 2h -limits.all

# speed compares the simulator's CPU time with that of the commit BASELINE, on Linux.
BASELINE = 5b368fb
speed:
	@dir=$$(mktemp -d) && trap 'rm -rf "$$dir"' EXIT && git archive $(BASELINE) | tar -x -C "$$dir" && \
	  go build -C "$$dir" -o old ./cmd/lockstep && go build -o "$$dir/new" ./cmd/lockstep && \
	  go test ./cmd/lockstep -run '^$$' -bench Herd -benchtime 21x -baseline "$$dir/old" -candidate "$$dir/new"

# spin compares the checker's CPU time with that of the Spin model checker, for 5 to 8 clients. Spin's time includes
# compiling its verifier, and Lockstep's includes the random runs. It needs spin and a C compiler.
spin:
	go build -o dist/lockstep ./cmd/lockstep
	check/testdata/spin.sh dist/lockstep

# conformance compares the fake with a real server on random sequences of operations. A failure prints
# the command that reproduces it. SEED=0 picks a random seed.
#   make conformance SEQUENCES=400
#   make conformance DURATION=8h SEQUENCES=1000000
#   make conformance SEED=7 SEQUENCES=1
SEED = 0
SEQUENCES = 200
OPERATIONS = 500
DURATION = 12h
conformance:
	LOCKSTEP_REAL=require go test ./fakezk/conformance -run '^TestConformance$$' -count=1 -v -timeout $(DURATION) \
	  -rapid.seed=$(SEED) -rapid.checks=$(SEQUENCES) -conformance.operations=$(OPERATIONS)

# agreement compares every lesson between the simulator and real servers. make test compares a sample.
.PHONY: agreement
agreement:
	LOCKSTEP_REAL=require go test ./scenarios/agreement -run '^TestLessonsMatchRealServers$$' -count=1 -v -timeout 1h -agreement.all

# replays confirms counterexamples, the challenges' wins and random runs on a real ZooKeeper, and compares every reply.
# A failure prints the command that repeats it. make test confirms a sample.
#   make replays GROUP=driven CASE=17
.PHONY: replays
GROUP = .*
CASE = .*
replays:
	GOGC=400 LOCKSTEP_REAL=require LOCKSTEP_SAMPLE=$(SAMPLE) go test ./internal/repotest/replays \
	  -run '^TestReplays$$/^($(GROUP))$$/^($(CASE))$$' -count=1 -v -timeout 2h

# headlines saves the counterexample of every faulty lock and wrong answer in the testdata, and checks that "lockstep run"
# leads with the checker's violation. It lists the runs that lead with another finding. make test tries a sample.
.PHONY: headlines
headlines:
	GOGC=400 LOCKSTEP_SAMPLE=$(SAMPLE) go test ./internal/repotest/replays -run '^TestHeadlines$$/^($(GROUP))$$/^($(CASE))$$' \
	  -count=1 -v -timeout 2h

# causes checks that no correct lock in the testdata is blamed for an expiry or for an operator's deletion. make test
# checks a sample.
.PHONY: causes
causes:
	GOGC=400 LOCKSTEP_SAMPLE=$(SAMPLE) go test ./internal/repotest/replays -run '^TestCorrectLocksAreNotBlamed$$' -count=1 -v -timeout 1h

# platforms plays the course in Firefox and WebKit, and tests the Windows build under Wine. It needs Debian 13, because
# Debian 12's Wine cannot run Go programs. It installs the packages that it needs (as root).
#   make platforms SCREENSHOTS=shots
.PHONY: platforms
PLATFORM_PACKAGES = firefox-esr webkit2gtk-driver xvfb xauth fonts-dejavu-core wine wine64
platforms: simulator
	@$(MAKE) --no-print-directory packages PACKAGES='$(PLATFORM_PACKAGES)'
	$(if $(SCREENSHOTS),mkdir -p "$(SCREENSHOTS)")
	LOCKSTEP_REAL=require go test -tags platforms -count=1 -timeout 1h ./internal/repotest/browsers \
	  $(if $(SCREENSHOTS),-screenshots="$(abspath $(SCREENSHOTS))")
	LOCKSTEP_REAL=require go test -tags platforms -count=1 -timeout 1h ./internal/repotest/wine

# kazoo runs kazoo's test suite against lockstep serve. The script lists the excluded tests, with reasons.
kazoo:
	go run ./cmd/lockstep serve -- /usr/bin/python3 cmd/lockstep/testdata/kazoosuite.py

# crowd has 500 clients connect to lockstep serve VISITS times each.
VISITS = 1000
crowd:
	go test ./internal/zkserver -run '^TestManyConcurrentClients$$' -count=1 -timeout $(DURATION) -zkserver.crowd=500 -zkserver.visits=$(VISITS)

# gozookeeper runs go-zookeeper's test suite against lockstep serve. The test lists exclusions, with reasons.
gozookeeper:
	go test ./cmd/lockstep -run '^TestServePassesGoZookeeperTests$$' -count=1 -gozookeeper

# programs checks every variant of the test locks in Java, Python and Go with "check -- COMMAND". It also checks
# the mutants of two Python locks, and lists each survivor with its reason from testdata/mutants/survivors.txt.
programs:
	go test ./cmd/lockstep/internal/program -count=1 -timeout 1h -parallel 4 -v -all

# false-alarms checks the mutexes and elections of Curator and kazoo, and the examples, once for each seed, with every core busy.
.PHONY: false-alarms
SEEDS = 10
BUSY = true
false-alarms:
	go test ./cmd/lockstep/internal/program -run '^TestNoFalseAlarms$$' -count=1 -timeout 2h -parallel 4 -v -seeds=$(SEEDS) -busy=$(BUSY)

# histories injects random faults into three real servers and checks the histories with porcupine.
# SEED=0 picks a random seed. The trace of each failure is saved in TRACES.
#   make histories SCHEDULES=200 SEED=1000 TRACES=found
SCHEDULES = 200
TRACES = /tmp
histories:
	LOCKSTEP_REAL=require go test ./scenarios/history -run '^TestRealEnsembleHistories$$' -count=1 -v -timeout $(DURATION) \
	  -history.seed=$(SEED) -history.schedules=$(SCHEDULES) -history.save=$(abspath $(TRACES))

# fuzz runs each fuzz target for FUZZTIME. Failing inputs are saved in the package's testdata. It first sends INPUTS
# random inputs to the terminal UI, which must cause no panic, hang, misfit frame or lost work. A failure there prints the
# command that replays it.
#   make fuzz-tui INPUTS=50000 FIRST=100
.PHONY: fuzz-tui
FUZZTIME = 1m
INPUTS = 200000
fuzz-tui:
	go test ./tui -run '^TestRandomInput$$' -count=1 -timeout 0 -random.inputs=$(INPUTS) -random.seed=$(FIRST)

fuzz: fuzz-tui
	@grep -rno --include='*_test.go' '^func Fuzz[A-Za-z]*' . | sed 's|/[^/]*_test.go:[0-9]*:func | |' | while read -r pkg target; do \
	  echo "$$pkg $$target"; \
	  go test $$pkg -run '^$$' -fuzz "^$$target\$$" -fuzztime $(FUZZTIME) -fuzzminimizetime 30x -parallel 1 || exit 1; done

bench:
	go test -run '^$$' -bench . -benchmem ./...
