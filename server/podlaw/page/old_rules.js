// Old copies of the rules do not fill `onNode`. The answers to their questions are brought into its shape.

import { bytes } from "./amounts.js";

export const OLD_QUESTIONS = ["totals", "oomScore", "cgroup", "localStorageBudget"];

/** Whether an answer about manifests comes from such a copy. */
export function isFromOldRules({ objects }) {
  return objects.some(({ verdict }) => verdict?.onNode?.unknown.some(({ input }) => input === "policy"));
}

/** Returns what a node does with a Pod, from the answers to the questions. */
export function fromQuestions(answers) {
  const conclusions = answers.map(({ verdict }) => verdict?.conclusions).filter(Boolean);
  const entries = conclusions.flatMap(({ more }) => Object.entries(more));
  const known = Object.fromEntries(entries.map(([name, { json }]) => [name, JSON.parse(json)]));
  const { budget, budgetTerms = [], uses = [] } = known.localStorageBudget ?? {};
  const renamed = (term) => ({ ...term, reason: term.because, limit: term.most });
  const container = ([name, { cpuQuota, cpuPeriod, cpuWeight, memoryMax, memoryHigh, memoryLow, memoryMin }]) => ({
    name,
    oomScoreAdj: known.oomScoreAdj?.[name],
    cgroup: {
      cpuWeight,
      cpuMax: cpuQuota > 0 ? `${cpuQuota} ${cpuPeriod}` : "no limit",
      memoryMax: memoryMax ? bytes(memoryMax) : "no limit",
      memoryHighBytes: Number(memoryHigh) || undefined,
      memoryLowBytes: memoryLow,
      memoryMinBytes: memoryMin,
    },
  });
  return {
    qos: conclusions.find(({ qosClass }) => qosClass),
    containers: Object.entries(known.containerCgroups ?? {}).map(container),
    memoryVolumes: known.emptyDirMemorySize ?? {},
    storage: { budget, budgetTerms: budgetTerms.map(renamed), uses: uses.map(renamed), checks: [] },
    unknown: answers
      .filter(({ refused }) => refused)
      .map(({ question, refused }) => ({ part: question, input: "", reason: refused })),
  };
}
