/** Servers that do not reach each other behind Istio's proxies. */

import { Document } from "../../evidence/document/document.ts";
import { bypassesSidecar, readSidecars } from "../../evidence/kubernetes/sidecars.ts";
import { type Facts, findingFromFiles } from "../../facts/facts.ts";
import { determineLeadership } from "../../facts/leadership.ts";
import type { Finding } from "../../model/finding.ts";

/** Told where servers do not serve, and nothing else says why. Where some have a leader they do reach each other. */
export function sidecarFindings(about: Facts): Finding[] {
  const { answers, configs, logs, objects } = about;
  const texts = objects.map(({ file, lines }) => ({ file, text: lines.join("\n") }));
  const isOpen = texts.some(({ text }) => bypassesSidecar(text));
  const seen = [...texts.flatMap(({ file, text }) => readSidecars(new Document(file, text))), ...about.sidecars];
  const lists = configs.filter(({ servers }) => servers.size > 1);
  const isSet = lists.some(({ settings }) => settings.get("quorumListenOnAllIPs")?.value === "true");
  const isIdle =
    answers.some(({ mode }) => mode === "not-serving" || mode === "unready") || logs.some(({ looking }) => looking);
  if (seen.length === 0 || lists.length === 0 || isOpen || isSet || !isIdle || determineLeadership(about).isSeen)
    return [];
  const distinct = [...new Map(seen.map((one) => [`${one.file}:${one.line}`, one])).values()];
  return [findingFromFiles("error", [], distinct, { kind: "sidecar" })];
}

/** What servers say, or leave unsaid, that do not reach each other. */
const consequences: ReadonlySet<Finding["kind"]> = new Set([
  ...(["not-serving", "not-ready", "no-answer", "no-quorum", "left-out", "unreachable", "one-way"] as const),
  ...(["ends-at-once", "cannot-follow", "never-synchronised", "repeated-elections"] as const),
]);

export function isCausedBySidecar(one: Finding, other: Finding): boolean {
  return other.kind === "sidecar" && consequences.has(one.kind);
}

/** Whether something else is wrong that a proxy does not do. */
export function hasOtherCause(errors: readonly Finding[]): boolean {
  return errors.some(({ kind }) => !consequences.has(kind));
}
