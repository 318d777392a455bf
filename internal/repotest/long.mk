# The long suites. Run one from the root of the repository with "make long SUITE=NAME". The comment beside its name says
# after which changes to run it.

.PHONY: $(MAKECMDGOALS)

# Every suite tries all cases of the loops that use tier.Sample, unless SAMPLE is a seed.
SAMPLE = all
export LOCKSTEP_SAMPLE = $(SAMPLE)

# exhaustive runs make test, make race and make cross without their samples, and with WebAssembly in every browser test.
#   make long SUITE=exhaustive SAMPLE=7    tries the sample of another seed
exhaustive: ## a layout, a lesson, a challenge or the simulator
	$(MAKE) cross SAMPLE=$(SAMPLE)
	GOGC=400 $(MAKE) test TESTFLAGS='-timeout 5h'
	$(MAKE) race

# cores runs the cases of several default checks side by side, under the race detector.
cores: ## state that the cases of a check share, such as a recipe's
	go test -race ./cmd/lockstep -run '^TestReportIsTheSameOnAnyNumberOfCores$$' -count=1 -timeout 1h

# work tries more random sequences of edits, Runs, visits and tabs, and then the browser tests at both sizes, served and from disk.
#   make long SUITE=work SEQUENCES=5000
work: SEQUENCES = 500
work: ## how the browser keeps the learner's code
	$(MAKE) simulator
	SEQUENCES=$(SEQUENCES) go test ./internal/page -run '^TestWorkRules$$' -count=1
	go test ./internal/page -count=1 -timeout 2h -work.everywhere \
	  -run 'Spinning|ContinueOpens|BackUndoes|BackLeaves|ReloadKeeps|Reset|TestFinale|MoveKeeps|Bookmark|LinkIsNotOverwritten|Predictions|DrivenRunEnds|SearchSurvives'

# differential checks generated recipes with both of the checker's engines and compares the verdicts.
#   make long SUITE=differential RECIPES=200
RECIPES = 2000
differential: ## the model checker
	go test ./internal/check -run '^TestEnginesAgreeOnGeneratedRecipes$$' -count=1 -v -timeout 2h -check.recipes=$(RECIPES)

# laws adds harmless features, such as a timeout or a health check, to the correct and broken locks of
# internal/check/testdata/laws, and checks that no verdict changes. make test checks a sample.
laws: ## the model checker
	GOGC=400 go test ./internal/check -run '^TestHarmlessFeaturesChangeNoVerdict$$' -count=1 -v -timeout 2h

# advice runs each command that check prints for a bundled lock or a lock of the checker's tests, and then each that those print.
# make test checks a sample.
advice: ## a command that check prints
	GOGC=400 go test ./cmd/lockstep -run '^TestAdviceWorks$$' -count=1 -v -timeout 2h -advice.clients=3

# explorer compares the checker's search with an unreduced explorer, for two clients of each built-in lock and of each
# lock in internal/check/testdata/laws and internal/check/testdata/cases. CAP limits the explorer's states for one lock and one fault.
# make test checks a sample.
CAP = 4000
explorer: ## a reduction of the search
	GOGC=400 go test ./internal/check -run '^TestExplorer' -count=1 -v -timeout 2h -check.cap=$(CAP)

# mutants checks that the checker rejects every mutant of the built-in locks that are not marked faulty, or that the
# mutant is listed in internal/check/testdata/surviving-mutants.txt. make test checks a sample.
#   make long SUITE=mutants LOCKS='queue|redis'
LOCKS = .*
mutants: ## the checker or a built-in lock
	GOGC=400 go test ./internal/check -run '^TestMutants$$/^($(LOCKS))$$' -count=1 -v -timeout 2h -check.mutants=1

# grades compares the grade of each mutant of the course's solutions with much deeper checks. make test checks a sample.
grades: ## the grader or an exercise of the course
	GOGC=400 go test ./internal/check -run '^TestExerciseMutants$$' -count=1 -v -timeout 2h -check.mutants=1

# sweep checks what each lesson displays against the raw events, for every offered fault, parameter bound and
# swapped lock. It checks GENERATED random scenarios in the same way, whose seeds count up from FIRST.
#   make long SUITE=sweep LESSONS=generated GENERATED=100
LESSONS = .*
GENERATED = 2000
FIRST = 1
sweep: ## a lesson, narration or the topology
	go test ./internal/repotest/sweep -run '^TestSweep(SwappedLocks)?$$/^($(LESSONS))$$' -count=1 -v -timeout 1h -sweep.all \
	  -sweep.generated=$(GENERATED) -sweep.seed=$(FIRST)

# boundaries runs each lesson with every combination of its parameters' bounds and defaults, for up to 100 clients. Its
# expectations must hold. make test checks a sample.
boundaries: ## a lesson
	GOGC=400 go test ./scenarios -run '^TestLessonsPassAtBoundaries$$/^($(LESSONS))$$' -count=1 -v -timeout 1h

# moves makes every offered move at every step of every lesson, and CHAINS random series of moves for each lesson. It checks
# each driven run's display, link, saved scenario and trace file. make test checks a sample.
#   make long SUITE=moves LESSONS=queue CHAINS=100 FIRST=7
CHAINS = 4
moves: ## a lesson, the runner or the grouping of steps
	GOGC=400 go test ./internal/repotest/sweep -run '^TestMoves$$/^($(LESSONS))$$' -count=1 -v -timeout 2h -sweep.all \
	  -sweep.chains=$(CHAINS) -sweep.seed=$(FIRST)

# finish plays every lesson, its fixed variant and the bundled locks with a lease out after each fault of the menu, at two moments.
# Each run must end, and a blocked one must still be blocked ten simulated minutes later. No run may be unsafe because of an idle
# lease, or end badly after a fault under which check passes its lock. Those of the lesson itself must also replay from their
# links and saved files. make test checks one fault for each.
finish: ## the move finish, or the rules for its ending
	GOGC=400 go test ./internal/repotest/sweep -run '^TestFinish$$/^($(LESSONS))$$' -count=1 -v -timeout 2h -sweep.all -sweep.endings

# limits runs every lock that is presented as working under every fault, and compares the results with
# internal/course/locklimits/limits.yaml. make test checks a part.
limits: ## a lock, a lesson or the checker
	go test ./internal/course/locklimits -run '^TestDeclaredLimits$$' -count=1 -v -timeout 2h -limits.all

# speed compares the simulator's CPU time with that of the commit BASELINE, whose locks are compiled Go. For herd with 1,000
# clients, the median ratio must be at most 1.4. It needs Linux and the Git history.
# It then times each command at its usual size and at ten times that, and page against run. docs/performance.md has the figures.
BASELINE = 5b368fb
speed: ## the path of a simulated request, or the work of a command
	@dir=$$(mktemp -d) && trap 'rm -rf "$$dir"' EXIT && git archive $(BASELINE) | tar -x -C "$$dir" && \
	  go build -C "$$dir" -o old ./cmd/lockstep && go build -o "$$dir/new" ./cmd/lockstep && \
	  go test ./cmd/lockstep -run '^$$' -bench Herd -benchtime 21x -baseline "$$dir/old" -candidate "$$dir/new" && \
	  go test ./cmd/lockstep -run '^$$' -bench 'Scaling|AgainstReference/page' -benchtime 3x -timeout 1h -candidate "$$dir/new"

# spin compares the checker's CPU time with that of the Spin model checker, for 5 to 8 clients. Spin's time includes
# compiling its verifier, and Lockstep's includes the random runs. It needs spin and a C compiler.
spin: ## the speed of the search
	go build -o dist/lockstep ./cmd/lockstep
	internal/check/testdata/spin.sh dist/lockstep

# conformance compares the fake with a real server on random sequences of operations. A failure prints
# the command that reproduces it. SEED=0 picks a random seed.
#   make long SUITE=conformance SEQUENCES=400
#   make long SUITE=conformance DURATION=8h SEQUENCES=1000000
#   make long SUITE=conformance SEED=7 SEQUENCES=1
SEED = 0
SEQUENCES = 200
OPERATIONS = 500
DURATION = 12h
conformance: ## a simulated server
	LOCKSTEP_REAL=require go test ./internal/repotest/conformance -run '^TestConformance$$' -count=1 -v -timeout $(DURATION) \
	  -rapid.seed=$(SEED) -rapid.checks=$(SEQUENCES) -conformance.operations=$(OPERATIONS)

# agreement compares every lesson between the simulator and real servers. make test compares a sample.
agreement: ## a simulated server
	LOCKSTEP_REAL=require go test ./internal/backend/agreement -run '^TestLessonsMatchRealServers$$' -count=1 -v -timeout 1h -agreement.all

# replays confirms counterexamples, the challenges' wins and random runs on a real ZooKeeper, and compares every reply.
# A failure prints the command that repeats it. make test confirms a sample.
#   make long SUITE=replays GROUP=driven CASE=17
GROUP = .*
CASE = .*
replays: ## the simulated ZooKeeper, the checker or a verdict
	GOGC=400 LOCKSTEP_REAL=require go test ./internal/repotest/replays \
	  -run '^TestReplays$$/^($(GROUP))$$/^($(CASE))$$' -count=1 -v -timeout 2h

# what-ifs repeats each what-if of internal/backend/realclock/testdata twice on real ZooKeeper or Redis servers, on the real clock.
# make test repeats one.
#   make long SUITE=what-ifs CASE=quorum_loss
what-ifs: ## a real-server backend or the timed replay
	LOCKSTEP_REAL=require go test ./internal/backend/realclock -run '^TestRealServers$$/^($(CASE))$$' -count=2 -v -timeout 1h -realclock.all

# real-screens records every lesson and every what-if of internal/backend/realclock/testdata on real servers, and checks that each
# picture agrees with its text, also while the run is being recorded. SAVE keeps the traces. make test records a few runs.
#   make long SUITE=real-screens CASE=herd SAVE=/tmp
real-screens: ## a picture, the narration or a real-server backend
	LOCKSTEP_REAL=require go test ./internal/repotest/screenlaws -run 'OnRealServers$$/^($(CASE))$$' -count=1 -v -timeout 2h \
	  -screenlaws.all $(if $(SAVE),-screenlaws.save=$(abspath $(SAVE)))

# headlines saves the counterexample of every faulty lock and wrong answer in the testdata, and checks that "lockstep run"
# leads with the checker's violation. It lists the runs that lead with another finding. make test tries a sample.
headlines: ## the checker, the judge of traces or the summary of run
	GOGC=400 go test ./internal/repotest/replays -run '^TestHeadlines$$/^($(GROUP))$$/^($(CASE))$$' \
	  -count=1 -v -timeout 2h

# causes checks that no correct lock in the testdata is blamed for an expiry or for an operator's deletion. make test
# checks a sample.
causes: ## the rules that name a cause
	GOGC=400 go test ./internal/repotest/replays -run '^TestCorrectLocksAreNotBlamed$$' -count=1 -v -timeout 1h

# platforms plays the course in Firefox and WebKit, and tests the Windows build under Wine. It needs Debian 13, because
# Debian 12's Wine cannot run Go programs. It installs the packages that it needs (as root).
#   make long SUITE=platforms SCREENSHOTS=shots
PLATFORM_PACKAGES = firefox-esr webkit2gtk-driver xvfb xauth fonts-dejavu-core wine wine64
platforms: ## a page's scripts, or code for Windows
	@$(MAKE) simulator packages PACKAGES='$(PLATFORM_PACKAGES)'
	$(if $(SCREENSHOTS),mkdir -p "$(SCREENSHOTS)")
	LOCKSTEP_REAL=require go test -tags platforms -count=1 -timeout 1h ./internal/repotest/platforms -run '^TestSite$$' \
	  $(if $(SCREENSHOTS),-screenshots="$(abspath $(SCREENSHOTS))")
	LOCKSTEP_REAL=require go test -tags platforms -count=1 -timeout 1h ./internal/repotest/platforms -run '^TestWine$$'

# kazoo runs kazoo's test suite against lockstep serve. The script lists the excluded tests, with reasons.
kazoo: ## the test server
	go run ./cmd/lockstep serve -- /usr/bin/python3 cmd/lockstep/testdata/kazoosuite.py

# crowd has 500 clients connect to lockstep serve VISITS times each.
VISITS = 1000
crowd: ## the test server
	go test ./internal/zookeeper/zkserver -run '^TestManyConcurrentClients$$' -count=1 -timeout $(DURATION) -zkserver.crowd=500 -zkserver.visits=$(VISITS)

# gozookeeper runs go-zookeeper's test suite against lockstep serve. The test lists exclusions, with reasons.
gozookeeper: ## the test server
	go test ./cmd/lockstep -run '^TestServePassesGoZookeeperTests$$' -count=1 -gozookeeper

# programs checks every variant of the test locks in Java, Python and Go with "check -- COMMAND". It also checks
# the mutants of two Python locks, and lists each survivor with its reason from testdata/mutants/survivors.txt.
programs: ## check -- COMMAND
	go test ./internal/program -count=1 -timeout 1h -parallel 4 -v -all

# false-alarms checks the mutexes and elections of Curator and kazoo, and the examples, once for each seed, with every core busy.
SEEDS = 10
BUSY = true
false-alarms: ## check -- COMMAND
	go test ./internal/program -run '^TestNoFalseAlarms$$' -count=1 -timeout 2h -parallel 4 -v -seeds=$(SEEDS) -busy=$(BUSY)

# histories injects random faults into three real servers and checks the histories with porcupine.
# SEED=0 picks a random seed. The trace of each failure is saved in TRACES.
#   make long SUITE=histories SCHEDULES=200 SEED=1000 TRACES=found
SCHEDULES = 200
TRACES = /tmp
histories: ## a real-server backend
	LOCKSTEP_REAL=require go test ./internal/repotest/histories -run '^TestRealEnsembleHistories$$' -count=1 -v -timeout $(DURATION) \
	  -history.seed=$(SEED) -history.schedules=$(SCHEDULES) -history.save=$(abspath $(TRACES))

# fuzz runs each fuzz target for FUZZTIME. Failing inputs are saved in the package's testdata. It first sends INPUTS
# random inputs to the terminal UI, which must cause no panic, hang, misfit frame or lost work. A failure there prints the
# command that replays it.
#   make long SUITE=fuzz-tui INPUTS=50000 FIRST=100
FUZZTIME = 1m
INPUTS = 200000
fuzz-tui: ## a terminal screen or key
	go test ./tui -run '^TestRandomInput$$' -count=1 -timeout 0 -random.inputs=$(INPUTS) -random.seed=$(FIRST)

fuzz: fuzz-tui ## a parser
	@grep -rno --include='*_test.go' '^func Fuzz[A-Za-z]*' . | sed 's|/[^/]*_test.go:[0-9]*:func | |' | while read -r pkg target; do \
	  echo "$$pkg $$target"; \
	  go test $$pkg -run '^$$' -fuzz "^$$target\$$" -fuzztime $(FUZZTIME) -fuzzminimizetime 30x -parallel 1 || exit 1; done
