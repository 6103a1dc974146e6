import { escapeJsonForTerminal, omitTypeAndVersion } from "../../../errors/quote.ts";
import type { FormattedAction, LogMessages } from "../../../locales/en/logs.ts";
import type { TableMessages } from "../../../locales/index.ts";
import { sanitize } from "../../../text/sanitize.ts";
import { hexZxid } from "../../../zxid.ts";
import type { Act, Divergence } from "../../replay/server/divergence.ts";

/** What a replay came to: how much was held against the protocol, and where it differs. */
export interface ReplayReport {
  /** Of all that the logs have, those that were asked for. */
  readonly elections: number;
  readonly all: number;
  readonly notifications: number;
  readonly votes: number;
  readonly decisions: number;
  readonly divergences: readonly Divergence[];
  /** How many more places there are of which nobody can say whether they differ. */
  readonly unknown: number;
}

/** Agreement in one line; else each place with what was found and what was expected. */
export function renderReplayText(replayed: ReplayReport, words: LogMessages, messages: TableMessages): string {
  const { elections, notifications, votes, decisions, divergences, unknown } = replayed;
  const open = unknown > 0 ? `${words.unknown(unknown)}\n` : "";
  if (divergences.length === 0) return `${words.agrees(elections, notifications, votes, decisions)}\n${open}`;
  const lines = divergences.map(({ sid, record, expected, found }) => {
    const place = `${sanitize(record.file)}:${record.line}: ${sanitize(record.at)}`;
    return `${place}: ${words.divergence(sid, actText(expected, messages), actText(found, messages))}\n`;
  });
  return `${words.disagrees(divergences.length)}\n${lines.join("")}${open}`;
}

function actText(act: Act, { noVote }: TableMessages): FormattedAction {
  if (act.kind !== "vote") return act;
  const { leader, zxid, peerEpoch } = act.vote;
  const vote = leader === null ? noVote : `(${leader}, ${hexZxid(zxid)}, e${peerEpoch})`;
  return { kind: "vote", vote, election: act.electionEpoch };
}

/** A replay as `--json` has it. */
export interface ReplayDocument extends Omit<ReplayReport, "divergences"> {
  readonly type: "replay";
  readonly version: 1;
  /** Whether no server did anything else than the protocol would have it do. */
  readonly agrees: boolean;
  readonly divergences: readonly (Pick<Divergence, "sid" | "expected" | "found"> & {
    /** `file:line`, as traces have it. */
    readonly log: string;
    readonly file: string;
    /** 1-based. */
    readonly line: number;
    /** The log's own timestamp. */
    readonly at: string;
  })[];
}

/**
 * The same as data, one document.
 *
 * @param isTyped whether it says what it is
 */
export function renderReplayJson({ divergences, ...replayed }: ReplayReport, isTyped: boolean): string {
  const places = divergences.map(({ sid, record: { file, line, at }, expected, found }) => {
    return { sid, log: `${file}:${line}`, file, line, at, expected, found };
  });
  const document: ReplayDocument = {
    ...{ type: "replay", version: 1, agrees: places.length === 0 },
    ...replayed,
    divergences: places,
  };
  const plain = (_: string, value: unknown) => (typeof value === "bigint" ? hexZxid(value) : value);
  return `${escapeJsonForTerminal(JSON.stringify(isTyped ? document : omitTypeAndVersion(document), plain, 2))}\n`;
}
