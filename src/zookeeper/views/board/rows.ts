import type { BoardMessages } from "../../../locales/en/board.ts";
import type { Board, BoardCell, BoardRow, CellShape } from "../../../render/board/board.ts";
import type { Symbols } from "../../../render/style.ts";
import { sanitize } from "../../../text/sanitize.ts";
import { isQuorum } from "../../../trace/cluster/quorum.ts";
import type { StepAction, Vote } from "../../../trace/format/events.ts";
import { type BoardNotation, formatBoardVote, formatBoardZxid } from "../common/notation.ts";
import { buildArrows } from "./arrows.ts";
import { type CellState, isSameCellState, isUnresponsive } from "./cell-state.ts";
import type { Frame, FrameCause } from "./frames.ts";

export interface RowContext {
  readonly words: BoardMessages;
  readonly signs: Symbols;
  readonly notation: BoardNotation;
  /** Whether the times of a log are of several days. */
  readonly days?: boolean;
}

/** The frames as rows of a board, a column a server. */
export function buildBoard(frames: readonly Frame[], general: RowContext): Board {
  const { words } = general;
  const days = new Set(frames.flatMap(({ cause }) => (cause.kind === "looking" ? (dayOf(cause.at) ?? []) : [])));
  const context = { ...general, days: days.size > 1 };
  const sids = [...(frames[0]?.holdings.keys() ?? [])];
  return {
    columns: sids.map(words.server),
    ...legendsOf(frames, words),
    ...(frames.some(({ counts }) => counts.length > 0) && { counts: words.mostVotes }),
    rows: frames.flatMap((frame, at) => [
      sidesRow(frame, context) ?? rowOf(frame, frames[at - 1], context),
      ...(frame.lastWrites ? [writesRow(frame.lastWrites, context)] : votedWrites(frame, context)),
    ]),
  };
}

/** What cells with nothing but a server mean. */
function legendsOf(frames: readonly Frame[], words: BoardMessages): Pick<Board, "legends"> {
  const votes = frames.flatMap(({ holdings }) => [...holdings.values()].filter(({ kind }) => kind === "vote"));
  const last = votes.at(-1);
  const leader = last?.kind === "vote" ? last.vote.leader : null;
  return leader === null ? {} : { legends: { short: words.shortVote(leader), shortest: words.shortestVote(leader) } };
}

function rowOf(frame: Frame, before: Frame | undefined, context: RowContext): BoardRow {
  const { words, signs } = context;
  const { cause, holdings, counts, changes } = frame;
  const changed = new Set(changes.map(({ sid }) => sid));
  const cells = [...holdings].map(([sid, holding]): BoardCell => {
    const isChanged = changed.has(sid);
    const same = !isChanged && isSameCellState(before?.holdings.get(sid), holding);
    return buildCell(sid, holding, { ...context, leaders: countLeaders(holdings), isChanged, same });
  });
  return {
    label: formatRowLabel(cause, words, context.days),
    ...(isWithin(cause) && { within: true }),
    cells,
    ...(counts.length > 0 && { count: words.count(counts, signs.check), decides: counts.some(isQuorum) }),
    ...buildArrows(frame, before, context),
  };
}

/** What a step brings about stands below it; in logs, which have no steps, elections stand for themselves. */
function isWithin(cause: FrameCause): boolean {
  if (cause.kind === "looking") return cause.at === undefined;
  if (cause.kind === "repeats") return true;
  return cause.kind === "round" || cause.kind === "elected" || cause.kind === "joined" || cause.kind === "nobody";
}

/** @param days whether times need their day */
export function formatRowLabel(cause: FrameCause, words: BoardMessages, days = false): string {
  switch (cause.kind) {
    case "first":
      return words.first;
    case "left-out":
      return words.moreSteps(cause.from, cause.to);
    case "step":
    case "looking": {
      const text =
        cause.kind === "step"
          ? words.step(cause.action, cause.leader)
          : cause.ahead.length > 0 && cause.at === undefined
            ? words.ahead(cause.ahead)
            : words.looking(cause.afterMs, days ? dayAndTime(cause.at) : timeOfDay(cause.at));
      if (cause.wins !== undefined) return words.wins(text, cause.wins);
      if (cause.joins.length === 0) return text;
      return words.joins(text, cause.joins, cause.kind === "step" && isAbout(cause.action, cause.joins));
    }
    case "round":
      return words.round(cause.round, cause.anewIn);
    case "elected":
      return words.elected(cause.leader);
    case "joined":
      return words.joined(cause.sids, cause.leader);
    case "nobody":
      return cause.isOpen ? words.logsEnd : words.nobody;
    case "members":
      return words.members(days ? dayAndTime(cause.at) : timeOfDay(cause.at), cause.sids);
    case "repeats":
      return words.again(cause.ms);
  }
}

/** Of a log's timestamp the time of day, without fractions of a second: the day stands in the list of elections. */
export function timeOfDay(timestamp: string | undefined): string | undefined {
  if (timestamp === undefined) return undefined;
  return /\d{1,2}:\d\d(:\d\d)?/.exec(timestamp)?.[0] ?? sanitize(timestamp);
}

function dayOf(timestamp: string | undefined): string | undefined {
  return /(?:\d\d[-/]\d\d|[A-Z][a-z]{2} +\d{1,2})(?=[T ]\d)/.exec(timestamp ?? "")?.[0];
}

function dayAndTime(timestamp: string | undefined): string | undefined {
  return [dayOf(timestamp) ?? [], timeOfDay(timestamp) ?? []].flat().join(" ") || undefined;
}

/** Whether the step names just these servers. */
function isAbout(action: StepAction, sids: readonly number[]): boolean {
  return Object.values(action).some(
    (value) => Array.isArray(value) && value.length === sids.length && sids.every((sid) => value.includes(sid)),
  );
}

export interface CellContext extends RowContext {
  readonly leaders: number;
  readonly isChanged: boolean;
  readonly same: boolean;
}

/** What a server is or votes, as a cell. */
export function buildCell(sid: number, holding: CellState, context: CellContext): BoardCell {
  const { kind, line } = holding;
  return { ...wordedCell(sid, holding, context), shape: shapes[kind], ...(line !== undefined && { line }) };
}

const shapes: Record<CellState["kind"], CellShape> = {
  ...{ vote: "vote", looking: "vote", leads: "leads", elected: "leads", follows: "follows", observes: "follows" },
  ...{ off: "off", down: "down", stopped: "down", paused: "down", silent: "down" },
};

function wordedCell(sid: number, holding: CellState, context: CellContext): BoardCell {
  const { words, notation, leaders, isChanged, same } = context;
  if (holding.kind === "vote") {
    const text = formatBoardVote(holding.vote, notation);
    const { leader } = holding.vote;
    return {
      text,
      tight: text.replaceAll(" ", ""),
      ...(leader !== null && { short: words.server(leader) }),
      ...(leader === sid && { shared: words.itself }),
      ...(isChanged ? { changed: true } : same && { tone: "same" }),
    };
  }
  const { kind } = holding;
  const whom = kind === "follows" && leaders > 1 && holding.leader !== null ? holding.leader : undefined;
  const text = whom === undefined ? words.holding[kind] : words.followsWhom(whom);
  if (kind === "leads" || kind === "elected") return { text, tone: "leads" };
  const shortest = kind === "follows" && holding.leader !== null && { shortest: words.server(holding.leader) };
  if (same) return { text, ...shortest, tone: "same" };
  return { text, ...shortest, ...(isUnresponsive(holding) && kind !== "off" && { tone: "gone" }) };
}

/** How many servers are followed or lead: with more than one, a cell says whom its server follows. */
export function countLeaders(holdings: ReadonlyMap<number, CellState>): number {
  const leaders = new Set<number>();
  for (const [sid, holding] of holdings) {
    if (holding.kind === "leads" || holding.kind === "elected") leaders.add(sid);
    if (holding.kind === "follows" && holding.leader !== null) leaders.add(holding.leader);
  }
  return leaders.size;
}

/** Who reaches whom, where a step splits the network and nothing else happens yet. */
function sidesRow({ cause, counts }: Frame, { words }: RowContext): BoardRow | undefined {
  if (cause.kind === "left-out") return { label: formatRowLabel(cause, words), cells: [] };
  if (cause.kind !== "step" || !Array.isArray(cause.action["partition"]) || counts.length > 0) return undefined;
  const sides = cause.action["partition"].map((side) => (Array.isArray(side) ? side.map(Number) : []));
  return { label: words.sides(sides), cells: [] };
}

function writesRow(lastWrites: ReadonlyMap<number, bigint>, { words, notation }: RowContext): BoardRow {
  return {
    label: words.lastWrite,
    within: true,
    cells: [...lastWrites.values()].map((zxid) => ({ text: formatBoardZxid(zxid, notation) })),
  };
}

/** What the first votes of an election say of epochs and last writes, where cells have no room for it. */
function votedWrites({ cause, holdings, counts }: Frame, { words, notation }: RowContext): BoardRow[] {
  if (counts.length === 0 || cause.kind === "round") return [];
  const rowOf = (label: string, textOf: (vote: Vote) => string): BoardRow[] => {
    const texts = [...holdings.values()].map((holding) => (holding.kind === "vote" ? textOf(holding.vote) : "-"));
    if (new Set(texts.filter((text) => text !== "-")).size < 2) return [];
    return [{ label, within: true, cells: texts.map((text) => ({ text })), onlyShort: true }];
  };
  return [
    ...rowOf(words.epoch, ({ peerEpoch }) => String(peerEpoch)),
    ...rowOf(words.lastWrite, ({ zxid }) => formatBoardZxid(zxid, notation)),
  ];
}
