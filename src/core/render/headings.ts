import type { ElectionTableMessages } from "../messages/election-table.en.ts";
import type { TableMessages } from "../messages/translations.ts";
import { sanitize } from "../text/strip-control-characters.ts";
import { supportOf } from "../trace/cluster/quorum.ts";
import { expectedLeader } from "../trace/cluster/servers.ts";
import type { Header, StepAction, TraceCluster } from "../trace/format/events.ts";
import type { WholeTrace } from "../trace/trace-view.ts";
import type { Block } from "./document.ts";
import type { Symbols } from "./style.ts";

export function buildTitleBlock({ cluster }: Header, messages: TableMessages, signs: Symbols): Block {
  const voters = cluster.servers.filter((server) => server.role === "participant");
  const observers = cluster.servers.filter(({ role, member }) => role === "observer" && member !== false).length;
  const ensemble = messages.ensemble(voters.length, observers, supportOf(cluster, []));
  const initialLeaderNote = cluster.leader == null ? [] : [messages.inOffice(cluster.leader)];
  return buildClusterTitleBlock(cluster, [ensemble, ...initialLeaderNote], messages, signs);
}

/** Without a title, the subtitle becomes the title. */
export function buildClusterTitleBlock(
  cluster: TraceCluster,
  subtitleParts: readonly string[],
  messages: TableMessages,
  signs: Symbols,
): Block {
  const note = subtitleParts.join(` ${signs.dot} `);
  const title = localizeText(cluster.title, messages.language);
  return title === undefined ? { kind: "title", text: note } : { kind: "title", text: sanitize(title), note };
}

export function titleOf({ cluster }: Header, language: string): string | undefined {
  const title = localizeText(cluster.title, language);
  return title ? sanitize(title) : undefined;
}

/** Picks from a value such as `{ en: "…", "zh-CN": "…" }`, or else English. A trace may contain a malformed value. */
export function localizeText(text: unknown, language: string): string | undefined {
  if (typeof text !== "object" || text === null) return typeof text === "string" ? text : undefined;
  const own: unknown = Object.hasOwn(text, language) ? (text as Record<string, unknown>)[language] : undefined;
  return localizeText(own ?? ("en" in text ? text.en : undefined), language);
}

interface SectionStart {
  readonly step: { readonly action: StepAction } | null | undefined;
  readonly start: number;
  /** The timestamp of the first line, for logs. */
  readonly at?: string | undefined;
}

/** Names the scenario step. A section without a step gets its start time instead. */
export function buildHeadingBlock(
  { step, start, at }: SectionStart,
  number: number,
  of: number,
  messages: TableMessages,
): Block {
  if (!step && at !== undefined) {
    return { kind: "heading", text: sanitize(at), ...(start > 0 && { note: messages.at(start) }) };
  }
  if (!step) return { kind: "heading", text: messages.later(start) };
  const note = start > 0 ? messages.at(start) : undefined;
  return { kind: "heading", text: sanitize(messages.step(number, of, step.action)), ...(note && { note }) };
}

interface Heading {
  /** The scenario's title, or what caused the election. */
  readonly subject: string | undefined;
  readonly outcome: string;
  readonly legend: readonly string[];
}

export function buildElectionTableHeading(
  { subject, outcome, legend }: Heading,
  header: Header,
  messages: ElectionTableMessages,
): Block[] {
  const network = describeNetwork(header, messages);
  const headline = messages.headline(subject, outcome);
  return [
    { kind: "line", text: `${headline.text}${messages.fullStop}`, tone: "strong", headline },
    ...[...legend, ...(network === "" ? [] : [network])].map((text): Block => ({ kind: "line", text })),
  ];
}

/** A note on slow and cut links, and on delays that `check` chose. Returns "" if there are none. */
export function describeNetwork({ cluster, check }: Header, messages: ElectionTableMessages): string {
  const links = messages.network(cluster["network"]);
  const late = (check?.lateTimers ?? []).map(messages.lateTimer);
  return check ? messages.sentences([messages.chosenDelays, ...late, links]).trim() : links;
}

export function buildFailedExpectationBlocks(
  { header, result }: Pick<WholeTrace, "header" | "result">,
  expected: (leader: number | null) => string,
): Block[] {
  return result?.expect === "failed" ? [{ kind: "line", text: expected(expectedLeader(header)), tone: "bad" }] : [];
}
