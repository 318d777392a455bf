# "go test ./..." runs the quick tests, and needs only Go. "make help" lists the targets for everything else.

.PHONY: all help install deps packages test compat race cross check check-js check-workflows vulncheck
.PHONY: generate long bench simulator site dist dist-test
MAKEFLAGS += --no-print-directory

# See package internal/repotest/tier.
export LOCKSTEP_TIER = full

# LIST prints the targets of a makefile that have a description.
LIST = awk -F ':.*\#\# ' '/^[a-z-]+:.*\#\# / { printf "  %-17s%s\n", $$1, $$2 }'

all: check test ## Run the linters and all tests (the default)

help: ## List these targets
	@$(LIST) Makefile

install: simulator ## Install lockstep, with the browser playground, in GOBIN
	go install $(if $(COMMIT),-ldflags='-X main.packageVersion=$(VERSION)') ./cmd/lockstep
	@echo "installed $$(go list -f '{{.Target}}' ./cmd/lockstep)"

PACKAGES = zookeeper libzookeeper-java default-jdk-headless libcurator-recipes-java redis-server python3-kazoo python3-pytest python3-mock python3-objgraph postgresql chromium
PACKAGES += maven libmaven-compiler-plugin-java libmaven-resources-plugin-java libmaven-dependency-plugin-java junit5
PACKAGES += chromium-headless-shell groff-base man-db zip

deps: packages ## Install what the tests need (Debian, as root)
	@$(MAKE) internal/page/node_modules/.package-lock.json

packages:
	@missing=""; for p in $(PACKAGES); do \
	  dpkg-query -W -f='$${Status}\n' $$p 2>/dev/null | grep -q 'install ok installed' || missing="$$missing $$p"; \
	done; \
	if [ -n "$$missing" ]; then \
	  echo "installing:$$missing"; \
	  apt-get update -q && DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends $$missing; \
	else echo "already installed: $(PACKAGES)"; fi

# TESTFLAGS are passed to go test, as in make test TESTFLAGS=-json, and TESTED selects the packages. The slowest start first,
# and more run at once than there are cores, because many tests wait for servers. Vetting is left to make check.
SLOWEST = ./cmd/lockstep ./internal/page ./internal/program
AT_ONCE = $$(($$(getconf _NPROCESSORS_ONLN) + 2))
TESTED = $(SLOWEST) ./...
test: simulator ## Run all tests, except those whose server is missing
	GOGC=$${GOGC:-400} go test -vet=off -timeout 1h -p $(AT_ONCE) -parallel $(AT_ONCE) $(TESTFLAGS) $(TESTED)

LONG = internal/repotest/long.mk
long: ## Run a long suite with SUITE=NAME, or list them
ifeq ($(SUITE),)
	@echo "Usage: make long SUITE=NAME. The options are in $(LONG)."
	@printf '\n  %-17s%s\n' NAME "RUN IT AFTER CHANGING"
	@$(LIST) $(LONG)
else
	@for suite in $(SUITE); do \
	  grep -q "^$$suite:" $(LONG) || { echo "There is no suite $$suite; make long lists them." >&2; exit 2; }; \
	done
	@$(MAKE) -f $(LONG) $(SUITE)
endif

compat: ## Run only the tests that guard what has been released
	LOCKSTEP_SAMPLE=all go test -timeout 1h ./internal/repotest/stored ./cmd/lockstep ./internal/program -run 'Released|Legacy'

# race runs the packages that share state between goroutines under the race detector.
# It skips their slowest tests.
RACE = ./internal/redis/realredis ./internal/zookeeper/zkserver ./zktest ./realzk ./internal/zookeeper/stuck ./internal/backend/remote ./internal/realio/userio
RACE += ./cmd/lockstep/internal/lookahead
# Compiling takes longer than these tests, so inlining is off. SQLite is left out, because none of them runs SQL.
RACEFLAGS = -race -tags nosqlite -gcflags='all=-l -dwarf=false'
race: ## Test the concurrent packages with the race detector
	go test $(RACEFLAGS) -vet=off -short -skip '^TestServers' $(TESTFLAGS) $(RACE)

# cross checks that lockstep compiles and links for Windows and macOS. With a seed as SAMPLE, as in CI, it tries one of
# them. make test type-checks for both. There is no timeout, because CI runs this at the lowest priority.
SAMPLE = all
cross: ## Build for Windows and macOS
	LOCKSTEP_SAMPLE=$(SAMPLE) go test -tags platforms ./internal/repotest/structure -run '^TestLinks$$' -count=1 -v -timeout 0

bench: ## Run the microbenchmarks
	go test -run '^$$' -bench . -benchmem ./...

# "go tool" would compile the standard library a second time, with flags of its own.
STATICCHECK = go run honnef.co/go/tools/cmd/staticcheck
check: check-js ## Run the linters and the type checker
	@unformatted=$$(gofmt -l . | grep -v '^internal/page/node_modules/'); if [ -n "$$unformatted" ]; then echo "gofmt would change:"; echo "$$unformatted"; exit 1; fi
	go mod tidy -diff
	go vet -tags platforms ./...
	go fix -diff -tags platforms ./...
	$(STATICCHECK) -tags platforms ./...

# check-js lints and type-checks the modules in internal/page/js, and verifies that internal/page/dist is up to date.
check-js: internal/page/node_modules/.package-lock.json
	cd internal/page && npm run --silent check

internal/page/node_modules/.package-lock.json: internal/page/package.json internal/page/package-lock.json
	cd internal/page && npm ci --ignore-scripts --no-audit --no-fund

check-workflows: ## Lint the GitHub workflows (needs actionlint)
	actionlint

# vulncheck reports the known vulnerabilities that the code can reach. It is not part of check or .ci/run, because it
# needs access to the Go vulnerability database.
vulncheck: ## Report known vulnerabilities (needs the network)
	go run golang.org/x/vuln/cmd/govulncheck@v1.11.0 ./...

generate: ## Rewrite every generated file, or only FILES=GROUP
	@$(MAKE) -f internal/repotest/generate.mk $(FILES)

# simulator builds the WebAssembly files that later builds of lockstep embed for the playground.
simulator: ## Build the simulator for the browser
	go generate ./internal/page

site: simulator ## Write the course as a static site
	go run ./cmd/lockstep page --all --lang en --force -o site

# dist writes a binary and an archive for each system, a Debian package for Linux, and their checksums.
# The archives and packages include the manual.
# It needs tar, zip, dpkg-deb and sha256sum. VERSION defaults to what Git calls this commit, and MAINTAINER to its author.
#   make dist SYSTEMS=linux/amd64 VERSION=v1.2.3 MAINTAINER='Name <address>'
SYSTEMS = linux/amd64 linux/arm64 darwin/amd64 darwin/arm64 windows/amd64 windows/arm64
VERSION = $(or $(shell git describe --tags --match 'v[0-9]*' --dirty 2>/dev/null),v0.0.0-$(COMMIT))
COMMIT = $(or $(shell TZ=UTC git log -1 --format=%cd-%h --date=format-local:%Y%m%d%H%M%S --abbrev=12 2>/dev/null),unknown)
dist: simulator ## Build the binaries, archives and Debian packages
	internal/packaging/dist.sh "$(VERSION)" $(SYSTEMS)

# dist-test installs the Debian package, the Linux archive and a clone of the last commit in a temporary directory, and
# uses each as an unprivileged user. It needs Debian or a derivative with lintian, which must report no error.
# SYSTEMS must include this machine's.
dist-test: dist ## Build the packages, and install and run them
	internal/packaging/install-test.sh "$(VERSION)"

# These only fill the build cache, so that .ci/run can test and lint side by side without compiling a package twice.
.PHONY: test-build race-build
test-build: simulator
	go list -export -test ./... >/dev/null
race-build:
	go list $(RACEFLAGS) -export -deps -test $(RACE) >/dev/null
