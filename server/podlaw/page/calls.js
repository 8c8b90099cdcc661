// The calls of the page to its server.

import { kubeletSummary } from "./usage.js";

export const NO_SERVER = "The server does not answer. Is podlaw ui still running?";
const SERVICE = "podlaw.v1.PolicyService";
const FILE = "manifests";
const DEADLINE = 10_000; // milliseconds
const TRIES_WHILE_COMPILING = 10;

/** A call without an answer; the message says why. */
export class CallError extends Error {}

/** Returns the answer to a call. On a slow machine, one that `mayCompile` rules is repeated if it times out. */
async function call(method, message, mayCompile) {
  const headers = { "Content-Type": "application/json", "Connect-Timeout-Ms": DEADLINE };
  for (let tries = 1; ; tries += 1) {
    const options = { method: "POST", headers, body: JSON.stringify(message), signal: AbortSignal.timeout(3 * DEADLINE) };
    let response, body;
    try {
      response = await fetch(`/${SERVICE}/${method}`, options);
      body = await response.json();
    } catch {
      throw new CallError(NO_SERVER);
    }
    if (response.ok) return body;
    const isCompiling = body.code === "deadline_exceeded" && mayCompile && tries <= TRIES_WHILE_COMPILING;
    if (!isCompiling) throw new CallError(body.message);
  }
}

/** Returns the Pods on the node in an answer. */
export function nodePods(answer) {
  return answer?.nodeReport?.pods ?? [];
}

/** Returns the answer about a state. Its usage needs the Pods of the text: if the `last` answer has others, it asks twice. */
export async function evaluate(asked, last, mayCompile) {
  if (!asked.usage && asked.view !== "eviction") return evaluateWith("", asked, mayCompile);
  const sent = kubeletSummary(nodePods(last), asked.usage);
  const answer = await evaluateWith(sent, asked, mayCompile);
  const needed = kubeletSummary(nodePods(answer), asked.usage);
  return needed === sent ? answer : evaluateWith(needed, asked, mayCompile);
}

function evaluateWith(summary, { text, namespace, kubernetes, other, rules, memory, signal }, mayCompile) {
  const node = { status: { capacity: { memory }, allocatable: { memory } } };
  const message = {
    files: [{ name: FILE, text }],
    namespace,
    kubernetes,
    compareWith: other,
    trace: rules === "shown" ? "TRACE_LEVEL_FIRINGS" : "TRACE_LEVEL_CHECKS",
    advice: true,
    node: { node: { text: JSON.stringify(node) }, summary, signal },
  };
  return call("page/EvaluateManifests", message, mayCompile);
}

/** Returns the text that `--fix` would write, or its objection, for an object in the answer `now` to `asked`. */
export function fixOf(object, { now, asked }) {
  const { text, kubernetes } = asked;
  return call("page/Fix", { text, namespace: now.namespace, kubernetes, index: now.objects.indexOf(object) }, true);
}

/** Returns the description of the policy; the server needs a while for it when it runs for the first time. */
export async function description() {
  for (;;) {
    try {
      return await call("DescribePolicy", {}, true);
    } catch (error) {
      if (!(error instanceof CallError)) throw error;
      await new Promise((resume) => setTimeout(resume, 1000));
    }
  }
}
