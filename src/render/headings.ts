/** The title of a scenario and the headings of its steps, the same for every protocol. */
import type { TableMessages } from "../locales/index.ts";
import { sanitize } from "../text/sanitize.ts";
import { supportOf } from "../trace/cluster/quorum.ts";
import type { Header, StepAction, TraceCluster } from "../trace/format/events.ts";
import type { Block } from "./blocks.ts";
import type { Symbols } from "./style.ts";

/** What the scenario is called, and what it is about: the ensemble, and who leads. */
export function buildTitleBlock({ cluster }: Header, messages: TableMessages, signs: Symbols): Block {
  const voters = cluster.servers.filter((server) => server.role === "participant");
  const observers = cluster.servers.filter(({ role, member }) => role === "observer" && member !== false).length;
  const ensemble = messages.ensemble(voters.length, observers, supportOf(cluster, []));
  const office = cluster.leader == null ? [] : [messages.inOffice(cluster.leader)];
  return buildClusterTitleBlock(cluster, [ensemble, ...office], messages, signs);
}

/** The title of a scenario, and what is said of its servers and of who leads; that alone where there is no title. */
export function buildClusterTitleBlock(
  cluster: TraceCluster,
  said: readonly string[],
  messages: TableMessages,
  signs: Symbols,
): Block {
  const note = said.join(` ${signs.dot} `);
  const title = localizeText(cluster.title, messages.language);
  return title === undefined ? { kind: "title", text: note } : { kind: "title", text: sanitize(title), note };
}

/** What the cluster description calls itself in that language, fit for a terminal; undefined where it does not. */
export function titleOf({ cluster }: Header, language: string): string | undefined {
  const title = localizeText(cluster.title, language);
  return title ? sanitize(title) : undefined;
}

/** A text of the scenario in that language, else in English; undefined for what came with a trace and is none. */
export function localizeText(text: unknown, language: string): string | undefined {
  if (typeof text !== "object" || text === null) return typeof text === "string" ? text : undefined;
  const own: unknown = Object.hasOwn(text, language) ? (text as Record<string, unknown>)[language] : undefined;
  return localizeText(own ?? ("en" in text ? text.en : undefined), language);
}

interface Headed {
  readonly step: { readonly action: StepAction } | null | undefined;
  readonly start: number;
  /** In a trace from logs: the timestamp of its first line. */
  readonly at?: string | undefined;
}

/**
 * The heading of a section: its step, or when servers began to look by themselves.
 *
 * @param number the step's place among those of the story
 */
export function buildHeadingBlock(
  { step, start, at }: Headed,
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
