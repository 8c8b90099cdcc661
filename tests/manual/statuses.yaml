# Each command that the README or a page in docs/ prints, by the place where it runs:
#
#   long, clients, cluster   test_commands.py runs it in this stage of CI, among the files of reader.py. It expects
#                            this status, or this status and this part of the output.
#   elsewhere                this test or script runs it, at most with other names and versions, and checks its status
#   nowhere                  no test can run it, for this reason
#
# A server runs until the next one starts or the page ends. Its status is the one after SIGTERM.
# The blocks marked `sh` are not listed, because tests/clients/test_printed_calls.py runs them.

README.md:
  long:
    podlaw evaluate -f examples/limit-range.yaml examples/dry-run/web.yaml: 1
  elsewhere:
    make example:
      .ci/stages.sh::try_python
    make test:
      .ci/stages.sh::try_python
    CPPFLAGS=-DPyEval_CallObject=PyObject_CallObject uv tool install --python 3.14 '.[cluster,web]':
      tests/packaging/test_dist.py::test_a_command_that_compiles_the_engine
    kubectl apply --dry-run=server -f examples/dry-run/web.yaml:
      tests/cluster/test_first_example.py::test_it_gets_pods_only_with_the_fix

docs/audit.md:
  long:
    podlaw audit -f examples/workloads: 1
    podlaw audit -f examples/workloads -o jsonl: 1
    podlaw audit -f pods.json --nodes summaries/: 0
  cluster:
    podlaw audit --context production: 0
    kubectl get nodes,pods,pvc,deploy,sts,ds,cj,jobs,hpa,limits,quota,ns,priorityclass,runtimeclass,sc -A -o json | gzip > cluster.json.gz: 0
    podlaw audit -f cluster.json.gz: 0
    podlaw audit --context production --limit-ranges stricter.yaml: 1
    podlaw audit --context production --from 1.35 --to 1.37: 0
    podlaw audit --context production --rules old/ --rules new/: 1

docs/change-a-rule.md:
  long:
    podlaw rules copy limit-range/maximum my-bounds: 0
  elsewhere:
    podlaw evaluate -f my-qos/pod.yaml --rules my-qos:
      tests/authoring/test_change_a_rule.py::test_the_steps_work_in_their_order
    podlaw rules test my-qos:
      tests/authoring/test_change_a_rule.py::test_the_steps_work_in_their_order
    podlaw rules diff shipped my-qos -f my-qos/pod.yaml:
      tests/authoring/test_change_a_rule.py::test_the_steps_work_in_their_order
    podlaw serve --also-rules my-qos:
      tests/authoring/test_change_a_rule.py::test_the_steps_work_in_their_order

docs/cli.md:
  long:
    podlaw evaluate -f examples/limit-range.yaml examples/ratio-nine.yaml: 1
    podlaw evaluate --orders -f examples/orders: [1, not checked]
    podlaw upgrade --from 1.35 --to 1.37 -f examples/upgrade: [1, market/cart]
  cluster:
    kubectl get limitranges,resourcequotas -n shop -o json | jq 'del(.items[].status)' > limits.json: 0
    podlaw evaluate -n shop -f limits.json manifests/: 0

docs/conformance.md:
  long:
    podlaw cases replay shipped/qos.jsonl --facets qosClass --kubernetes 1.35: 0
    podlaw cases replay shipped --program 'python3 examples/oom_scores.py' --tags oom-score --exclude-tags whole-call,cgroups,pod-level-resources,critical-pods,unusual-quantities: 0
    podlaw serve --decision-log decisions.jsonl: 0
    podlaw cases replay decisions.jsonl --rules new-rules: 1
    podlaw cases replay webhook.log --rules new-rules: 1
    podlaw cases record -f examples > cases.jsonl: 0
    podlaw cases replay cases.jsonl --rules new-rules: 1
    podlaw cases record --requests cases.jsonl --rules new-rules > new.jsonl && mv new.jsonl cases.jsonl: 0
  clients:
    podlaw cases replay shipped --profile qos --program 'node examples/profiles.js' --junit report.xml: 0
    npm ci --prefix examples/server: 0
    node examples/server/server.js 127.0.0.1:50051: -15
    podlaw cases replay shipped --profile limit-range --server 127.0.0.1:50051: 0
  cluster:
    kubectl logs -n podlaw -l app=podlaw-webhook --tail=-1 > webhook.log: 0
    kubectl --context staging delete namespaces -l podlaw.dev/scratch: 0
    podlaw cases record --audit-log audit.log audit-1.log.gz > cases.jsonl: 0
    kubectl get limitranges,resourcequotas,runtimeclasses,mutatingadmissionpolicies -A -o json > limits.json: 0
  elsewhere:
    podlaw cases replay shipped --tags whole-call --kubernetes 1.35 --server 127.0.0.1:50051:
      tests/conformance/test_whole_call.py::test_the_manual_shows_how_to_ask_a_server
    mkdir -p examples/go-test/testdata:
      tests/conformance/test_case_archive.py::test_the_go_example_passes
    tar -xf dist/podlaw-cases-*.tar.xz -C examples/go-test/testdata --strip-components=1:
      tests/conformance/test_case_archive.py::test_the_go_example_passes
    go test -C examples/go-test:
      tests/conformance/test_case_archive.py::test_the_go_example_passes
    podlaw cases replay shipped --kubernetes 1.35 --context staging --create-namespaces:
      tests/cluster/test_replay.py::test_only_a_planted_difference_is_found

docs/deploy.md:
  long:
    podlaw serve --listen 127.0.0.1:50051 --http 127.0.0.1:8080: 0
    podlaw serve --listen 0.0.0.0:50051 --tls-cert tls.crt --tls-key tls.key --client-ca ca.crt --client web.example: 0
    podlaw serve --listen 0.0.0.0:50051 --tls-cert tls.crt --tls-key tls.key --token-file tokens: 0
    podlaw serve --control-plane 1.37: 0
    git restore --source=COMMIT my-rules: 0
    podlaw serve --decision-log decisions.jsonl: 0
  cluster:
    helm install podlaw deploy/chart -n podlaw --create-namespace --set image.repository=registry.example/podlaw: 0
    podlaw audit --context production -n shop: 0
    kubectl label namespace shop podlaw.dev/mode=deny: 0
    kubectl delete validatingwebhookconfiguration,mutatingwebhookconfiguration podlaw --ignore-not-found: 0
    helm upgrade podlaw deploy/chart -n podlaw --reset-then-reuse-values: 0
    podlaw audit --rules my-rules --context production: 1
    podlaw rules check my-rules --lock: 0
    helm upgrade podlaw deploy/chart -n podlaw --reset-then-reuse-values --rollback-on-failure --set-json "rules.files=$(kubectl create configmap x --from-file=my-rules --dry-run=client -o jsonpath='{.data}')": 0
  elsewhere:
    make image IMAGE=registry.example/podlaw:0.17.0 BUILD_OPTIONS=--platform=linux/amd64:
      scripts/try_image.sh::make image
    make image IMAGE=registry.example/podlaw:0.17.0:
      scripts/try_image.sh::make image
    docker run --rm --read-only -v "$PWD/examples:/examples" registry.example/podlaw:0.17.0 evaluate -f /examples:
      tests/image/test_containers.py::test_the_service_and_the_command_give_the_answers_of_the_checkout
  nowhere:
    docker push registry.example/podlaw:0.17.0: It needs a registry of yours.

docs/findings.md:
  long:
    podlaw evaluate -v -f examples/limit-range.yaml examples/ratio-nine.yaml: [1, limit-to-request-ratio]

docs/fixes.md:
  long:
    podlaw evaluate -f examples/limit-range.yaml examples/ratio-nine.yaml: 1
    podlaw evaluate -f examples/limit-range.yaml examples/memory-limit-above-max.yaml: 1
    podlaw evaluate -f . --diff: [1, +++ b/examples/ratio-nine.yaml]
    podlaw evaluate -f . --fix: 1 # some fixes of the examples are not safe

docs/house-rules.md:
  long:
    podlaw rules test my-rules: 0
    podlaw rules diff old-rules my-rules -f manifests/: 1
    podlaw rules check my-rules --lock: 0
    podlaw rules diff shipped examples/house -f examples/nothing-declared.yaml: 1
    podlaw rules check my-rules --locked --strict: 0
    podlaw serve --rules house-1 --also-rules house-2: 0
  cluster:
    podlaw audit --rules my-rules --context production: 1

docs/install.md:
  long:
    . .venv/bin/activate: 0
    podlaw --help: 0
  elsewhere:
    make install:
      .ci/stages.sh::make --silent install
    CPPFLAGS=-DPyEval_CallObject=PyObject_CallObject uv tool install --python 3.14 '.[cluster,web]':
      tests/packaging/test_dist.py::test_a_command_that_compiles_the_engine
    CPPFLAGS=-DPyEval_CallObject=PyObject_CallObject pipx install .:
      tests/packaging/test_dist.py::test_a_command_that_compiles_the_engine
    CPPFLAGS=-DPyEval_CallObject=PyObject_CallObject pip install .:
      tests/packaging/test_dist.py::test_a_command_that_compiles_the_engine
    pip install dist/durable_rules-*.whl dist/podlaw-*.whl:
      tests/packaging/test_dist.py::test_the_wheels_install_without_a_compiler

docs/kubernetes.md:
  long:
    podlaw explain -f examples/limit-range.yaml examples/only-limits.yaml: 0

docs/manifests.md:
  long:
    podlaw evaluate -f examples/workloads: 1

docs/node.md:
  long:
    podlaw evaluate -v -f examples/node/node.json -f examples/node/pods.json -f examples/node/new-pod.yaml: [0, does not fit]
    podlaw node --node examples/node/node.json --pods examples/node/pods.json --summary examples/node/summary.json --kubelet-config examples/node/kubelet-config.yaml --pod examples/node/new-pod.yaml: [1, node-1]
  cluster:
    kubectl podlaw node worker-1: 0
    kubectl get nodes,pods,replicasets,controllerrevisions --all-namespaces -o yaml > cluster.yaml: 0

docs/outcomes.md:
  long:
    podlaw evaluate -n shop -f manifests/: 0

docs/page.md:
  long:
    podlaw ui: 0
    podlaw evaluate -f examples/workloads -o html > report.html: 1
  cluster:
    kubectl podlaw node worker-1 -o html > worker-1.html: 0

docs/quotas.md:
  long:
    podlaw quota -f manifests/: 0
    podlaw quota -f manifests/ -o yaml: 0
  cluster:
    podlaw audit --context production --limit-ranges new.yaml: 1
    kubectl podlaw why -f new.yaml: 1

docs/repositories.md:
  long:
    podlaw evaluate -f .: 0
    podlaw evaluate -f . limits.yaml: 0
  elsewhere:
    helm template charts/shop -f prod.yaml | podlaw evaluate -f - limits.yaml:
      tests/repositories/test_flux_agreement.py::test_the_way_out_in_the_guide
    flux build kustomization flux-system --dry-run --recursive --path clusters/production --kustomization-file clusters/production/flux-system/gotk-sync.yaml --local-sources GitRepository/flux-system/flux-system=. | podlaw evaluate -f -:
      tests/repositories/test_flux_agreement.py::test_the_way_out_in_the_guide

docs/rule-language.md:
  long:
    'podlaw rules try ''c.limits["cpu"]'' --for-each ''c: pod.allContainers'' -f examples/workloads': 0

docs/service.md:
  long:
    podlaw serve --http 127.0.0.1:8080: 0

docs/tutorial.md:
  long:
    podlaw evaluate -f examples/limit-range.yaml examples/request-above-default-limit.yaml: 1
    podlaw explain -f examples/limit-range.yaml examples/request-above-default-limit.yaml: 1
    podlaw evaluate -f examples/limit-range.yaml examples/request-above-default-limit.yaml --diff: 1
    podlaw evaluate -f examples/tutorial/potato.yaml: 0
    podlaw evaluate -f examples/tutorial/potato.yaml --assumed-usage ephemeral-storage=7Gi: 0
    podlaw evaluate -f examples/tutorial/potato-fixed.yaml: 0
    podlaw evaluate -f examples/tutorial/potato-fixed.yaml --assumed-usage ephemeral-storage=6Gi: 0
    podlaw evaluate -v -f examples/tutorial/pods.yaml examples/node-state/node.yaml: 0
    podlaw node --pods examples/tutorial/pods.yaml --summary examples/tutorial/low-memory.json: 1
    podlaw node --pods examples/tutorial/pods-fixed.yaml --summary examples/tutorial/low-memory.json: 1
    . .venv/bin/activate: 0
    podlaw serve: 0
    podlaw evaluate -f examples/qos-by-memory/pod.yaml: 0
    podlaw evaluate -f examples/qos-by-memory/pod.yaml --rules examples/qos-by-memory: 0

docs/webhook.md:
  cluster:
    kubectl label namespace shop podlaw.dev/mode=deny --overwrite --dry-run=server: 0
    kubectl label namespace shop podlaw.dev/mode=warn --overwrite: 0
    kubectl rollout undo deployment/web -n shop: 0
    kubectl rollout status deployment/web -n shop: 0
    kubectl label namespace shop podlaw.dev/mode=deny --overwrite: 0
    helm upgrade podlaw deploy/chart -n podlaw --reset-then-reuse-values --set 'webhook.ignoredMutators={labels.example.com}': 0
  elsewhere:
    kubectl apply -f deployment.yaml:
      tests/webhook/test_cluster.py::test_the_page_shows_what_kubectl_prints

docs/why.md:
  cluster:
    kubectl podlaw why deployment/web -n shop: 0
    kubectl podlaw why deploy/web: 0
    kubectl podlaw why pod web-x: 0
    kubectl podlaw why database/orders: 0
    kubectl podlaw why -n shop: 0
    kubectl podlaw why -A: 0
    kubectl podlaw why deployment/web: 0
    kubectl podlaw why -f web.yaml: 0

docs/write-rules.md:
  elsewhere:
    podlaw rules init my-rules:
      tests/authoring/test_write_rules.py::test_the_steps_work
    podlaw evaluate -f examples/request-above-default-limit.yaml --rules my-rules:
      tests/authoring/test_write_rules.py::test_the_steps_work
    podlaw rules check my-rules:
      tests/authoring/test_write_rules.py::test_the_steps_work
    podlaw evaluate -f examples/tutorial/pods-fixed.yaml --rules my-rules:
      tests/authoring/test_write_rules.py::test_the_steps_work
    podlaw rules test my-rules:
      tests/authoring/test_write_rules.py::test_the_steps_work
