# What one does with a checkout. `make example` and `make test` set up everything they need.

PYTHON ?= python3
VENV := .venv
BIN := $(VENV)/bin
CORE := $(VENV)/.core
READY := $(VENV)/.ready
# Tests start many processes: without compiled files, each one compiles all of Python's sources again.
unexport PYTHONDONTWRITEBYTECODE
# The tests read and expect UTF-8, whatever the locale.
export PYTHONUTF8 := 1
PROTOS := podlaw/v1/policy.proto podlaw/core/v1/core.proto
COMPILE := $(BIN)/pip-compile --quiet --generate-hashes --no-emit-index-url --no-emit-find-links --no-emit-trusted-host --strip-extras --allow-unsafe --no-header

# durable_rules calls a function that Python 3.13 no longer has under this name.
RENAMED := CPPFLAGS="$${CPPFLAGS:-} -DPyEval_CallObject=PyObject_CallObject"

.PHONY: install example test test-all test-long test-mutants test-generated recorders test-install test-cluster test-kubelet namespaces test-repositories test-page test-clients test-image test-ray lint types check bench mutate second-opinion fuzz record differential triples proto kustomizations picture pictures wheel image lock clean

# The lock files are complete, so pip need not resolve them again.
PIP_INSTALL := install --quiet --disable-pip-version-check --no-compile --no-deps
INSTALL := $(RENAMED) $(BIN)/python -m pip $(PIP_INSTALL)

install: $(READY)

# The locked pip installs much faster than the one that comes with Python 3.11, which serves if the system has none.
$(CORE): requirements.txt pyproject.toml
	@PYTHON="$(PYTHON)" bash scripts/prerequisites.sh
	@echo "installing podlaw and its dependencies into $(VENV)"
	@test -x $(BIN)/python || $(PYTHON) -m venv --without-pip $(VENV)
	@sed -n '/^pip==/,/#/p' requirements-dev.txt >$(VENV)/pip.txt
	@$(PYTHON) -m pip --python $(BIN)/python $(PIP_INSTALL) -r $(VENV)/pip.txt 2>/dev/null || $(BIN)/python -m ensurepip >/dev/null
	@$(INSTALL) --require-hashes -r requirements.txt
	@$(INSTALL) -e . 2>$(VENV)/install.log || { cat $(VENV)/install.log >&2; exit 1; }
	@touch $@

$(READY): requirements-dev.txt $(CORE)
	@echo "installing the extras and the tools for tests into $(VENV)"
	@$(INSTALL) --require-hashes -r requirements-dev.txt
	@touch $@

example: $(CORE)
	@PODLAW="$(BIN)/podlaw" bash examples/run.sh

PYTEST := $(BIN)/python -m pytest --numprocesses logical --maxprocesses 8 --dist worksteal

test: install
	$(PYTEST)

test-all: test test-long

IS_SHORT = $(filter short,$(PART))
SHARDS = $(if $(IS_SHORT),96,24)

# Mutants, comparisons and long tests, with a time limit for each part. SEED selects the mutants and the generated requests.
test-long: test-mutants test-generated

# PART=short takes a quarter as many mutants, and none for profiles. In CI they wait for idle cores, hence the long limit.
test-mutants: install
	timeout 60m $(MAKE) mutate SHARD=$$(($(SEED) % $(SHARDS) + 1))/$(SHARDS)
	$(if $(IS_SHORT),,timeout 15m $(BIN)/python -m scripts.profile_mutants)

# It needs Go, whose first build takes minutes.
# PART=short takes half as many requests for the second opinion, and a third of the long tests marked `sampled`.
test-generated: install
	timeout 6m $(MAKE) second-opinion COUNT=$(if $(IS_SHORT),2500,5000) SECONDS=120
	timeout 20m $(MAKE) differential COUNT=4000 SECONDS=300 MINORS=1.35,1.37
	timeout 5m $(MAKE) triples COUNT=800 MINORS=1.35,1.37
	timeout 30m $(PYTEST) $(if $(IS_SHORT),--sample=$(SEED)) \
		-m "long and not renderers and not kubelet and not cluster and not browser and not clients and not ray and not wheel"

# Builds the Go programs that `test-generated` compares podlaw with.
recorders:
	timeout 20m recorder/build.sh 1.35 1.37

# Tests with a real API server. It needs Go. It also needs micromamba, unless PODLAW_API_SERVER names a folder with
# the programs of Kubernetes, and PODLAW_POLICY_ENGINES one with opa and kyverno.
test-cluster: install
	programs="$${PODLAW_API_SERVER:-$$(scripts/kubernetes_programs.sh)}" && \
		engines="$${PODLAW_POLICY_ENGINES:-$$(scripts/conda_forge.sh opa=1.17.0 kyverno-cli=1.17.1)}" && \
		PODLAW_API_SERVER="$$programs" PODLAW_POLICY_ENGINES="$$engines" \
		timeout 30m $(BIN)/python -m pytest -m cluster tests/cluster tests/webhook tests/integrations

# Tests with a real kubelet in a QEMU guest: see tests/kubelet/README.md. PART=short leaves out the long ones.
test-kubelet: install
	programs="$${PODLAW_API_SERVER:-$$(scripts/kubernetes_programs.sh)}" && PODLAW_API_SERVER="$$programs" \
		timeout 60m $(BIN)/python -m pytest -m "kubelet$(if $(IS_SHORT), and not long)" tests/kubelet

# Tests with the real Helm and Kustomize, and of the chart's alerts with promtool. PART=short leaves out the long ones.
test-repositories: install
	programs="$${PODLAW_API_SERVER:-$$(scripts/kubernetes_programs.sh)}" && promtool="$$(scripts/promtool.sh)" && \
		PODLAW_API_SERVER="$$programs" PODLAW_PROMTOOL="$$promtool" \
		timeout 30m $(BIN)/python -m pytest -m "renderers$(if $(IS_SHORT), and not long)" tests/repositories tests/fixing tests/chart

# Generated namespaces on a real control plane: see docs/proof.md.
namespaces: install
	programs="$${PODLAW_API_SERVER:-$$(scripts/kubernetes_programs.sh)}" && \
		PODLAW_API_SERVER="$$programs" $(BIN)/python -m tests.cluster.namespaces.comparing $(if $(COUNT),--count $(COUNT)) --seed $(SEED)

# Tests of the page in a browser. They install Chromium if they can.
test-page: install
	@PYTHON="$(BIN)/python" bash scripts/browser.sh
	timeout 20m $(BIN)/python -m pytest -m browser tests/page

# An audit on a Ray cluster that loses a node. Ray listens on all addresses, so it gets a network of its own: this needs root.
test-ray: install
	$(BIN)/python -m pip install --quiet --require-hashes -r tests/fleet/requirements.txt
	timeout 5m unshare --net sh -c 'ip link set lo up && exec $(BIN)/python -m pytest -m ray tests/fleet'

# The image answers as nobody, without network. It needs root and, from Debian, mmdebstrap, podman and runc.
test-image: install
	timeout 20m bash scripts/try_image.sh

# One program in each language of clients/ asks the same server. It needs Go, Maven and Node.
test-clients: install
	timeout 10m $(BIN)/python -m pytest -m clients tests/clients

lint: install
	$(BIN)/ruff check .
	$(BIN)/ruff format --check .

types: install
	$(BIN)/mypy

check: install
	$(BIN)/podlaw rules check

# Compares the service with opa and cerbos, if they are on the PATH. It needs Go: see bench/README.md.
bench: install
	@$(BIN)/python -m bench.peers $(BENCH_OPTIONS)

SHARD ?= 1/1
LEAST ?= 100

mutate: install
	$(BIN)/podlaw rules mutants --cases tests/cases --shard $(SHARD) --least $(LEAST)

# An interpreter in plain Python answers from the same rules: see docs/proof.md.
second-opinion: install
	$(BIN)/python -m tests.second_opinion.comparing $(if $(COUNT),--count $(COUNT)) --seed $(SEED) --seconds $(SECONDS)

# Fuzzes the parsers with atheris, for so many seconds each: see docs/proof.md.
FUZZ_SECONDS ?= 60

fuzz: install
	$(BIN)/python -m pip install --quiet --require-hashes -r tests/fuzz/requirements.txt
	$(BIN)/python -m tests.fuzz $(FUZZ_SECONDS) $(TARGET) $(INPUT)

# Kubernetes' own code answers (it needs Go): see recorder/README.md.
MINOR ?= 1.37
PATCH ?= 0
SEED ?= 1
SECONDS ?= 0
MINORS ?= 1.33,1.34,1.35,1.36,1.37

record: install
	@test -e recorder/versions/$(MINOR).mod || recorder/new_version.sh $(MINOR) $(PATCH)
	@mkdir -p build
	$(BIN)/python -m recorder.record $(MINOR) > build/kubernetes-$(MINOR).jsonl
	@wc -l build/kubernetes-$(MINOR).jsonl

differential: install
	@mkdir -p build
	$(BIN)/python -m recorder.differential $(if $(COUNT),--count $(COUNT)) --seed $(SEED) --seconds $(SECONDS) --minors $(MINORS) \
		--differences build/differences.jsonl

triples: install
	$(BIN)/python -m recorder.differential.triples $(if $(COUNT),--count $(COUNT)) --seed $(SEED) --minors $(MINORS)

# The Python code comes from an old generator, because code of a new one does not work with older versions of protobuf:
# https://protobuf.dev/support/cross-version-runtime-guarantee. The Go code needs Go.
PROTOC := build/protoc

proto: install
	$(BIN)/python -m pip install --quiet --upgrade --no-deps --only-binary :all: --target $(PROTOC) grpcio-tools==1.64.3
	PYTHONPATH=$(PROTOC) $(BIN)/python -m grpc_tools.protoc -I proto -I proto/include --python_out=proto --pyi_out=proto $(PROTOS)
	PYTHONPATH=$(PROTOC) $(BIN)/python -m grpc_tools.protoc -I proto -I proto/include --grpc_python_out=proto podlaw/v1/policy.proto
	$(BIN)/buf generate proto --template proto/buf.gen.yaml --path proto/podlaw
	cp proto/podlaw/v1/service_config.json clients/go/v1
	$(BIN)/python -m scripts.node_fields > clients/go-webhook/fields.json
	$(BIN)/python scripts/api_docs.py > docs/api.md

# The manifests of the kustomizations in deploy/, from the chart.
kustomizations: install
	programs="$${PODLAW_API_SERVER:-$$(scripts/kubernetes_programs.sh)}" && $(BIN)/python -m scripts.kustomizations "$$programs/helm"

# The picture of the README: what podlaw prints about one example.
picture: install
	$(BIN)/python -m scripts.picture > docs/evaluate.svg

# The pictures of the page in the docs, and more of them in build/pictures.
pictures: install
	@PYTHON="$(BIN)/python" bash scripts/browser.sh
	$(BIN)/python -m scripts.pictures

# Builds the wheel, and tries it and the git URL of the last commit outside the checkout. It needs the package index.
wheel: install
	timeout 25m $(BIN)/python -m pytest -m wheel tests/packaging

# The same with the oldest and the newest Python. It needs micromamba.
test-install: install
	oldest="$$(scripts/conda_forge.sh python=3.11)" && newest="$$(scripts/conda_forge.sh python=3.14)" && \
		PODLAW_PYTHONS="$$oldest/python:$$newest/python" $(MAKE) wheel

# BUILDER can be podman or buildah, BASE any Debian image with Python 3.11 or newer.
BUILDER ?= docker
BASE ?= python:3.13-slim
IMAGE ?= podlaw:0.6.0

image:
	$(BUILDER) build --file deploy/Dockerfile --build-arg BASE=$(BASE) --tag $(IMAGE) $(BUILD_OPTIONS) .

lock:
	$(COMPILE) -o requirements.txt pyproject.toml
	$(COMPILE) --extra cluster,completion,dev,lsp,web -c requirements.txt -o requirements-dev.txt pyproject.toml
	$(COMPILE) -c requirements-dev.txt -o tests/fleet/requirements.txt tests/fleet/requirements.in
	$(COMPILE) -c requirements-dev.txt -o tests/fuzz/requirements.txt tests/fuzz/requirements.in
	$(COMPILE) -c requirements-dev.txt -o tests/page/requirements.txt tests/page/requirements.in

clean:
	rm -rf $(VENV) build dist *.egg-info
