/** Builds the parts that every scene has: the servers, the network and the vote count at one moment. */
import type { BoardMessages } from "../../../locales/en/board.ts";
import type { Scene, Tally } from "../../../render/animation/animation.ts";
import type { NetworkLookup } from "../../../render/board/network.ts";
import type { ZooKeeperView } from "../../../trace/view/zookeeper-view.ts";
import type { trackLastWrites } from "../../explain/trackers/last-writes.ts";
import type { AnimationMessages } from "../../locales/en/animation.ts";
import type { CaptionStatement } from "../../statements/caption-statement.ts";
import type { Frame } from "../board/row-types.ts";
import { buildCell, countLeaders, formatRowLabel, type RowContext } from "../board/rows.ts";
import { countVotes, type VoteCount } from "../board/vote-counts.ts";
import { formatBoardZxid } from "../common/notation.ts";

/** The context shared by all scenes. */
export interface SceneContext {
  readonly view: ZooKeeperView;
  readonly rows: RowContext;
  readonly messages: AnimationMessages;
  readonly lastWrites: ReturnType<typeof trackLastWrites>;
  /** The zxid in each server's latest vote for itself. */
  readonly ownVotes: ReturnType<typeof trackOwnVotes>;
  readonly networkAt: NetworkLookup;
}

/** A scene whose caption is not rendered yet. */
export interface PlannedScene extends Omit<Scene, "caption"> {
  /** The label of its row on the board, if the caption starts with it. */
  readonly label?: string;
  readonly statement?: CaptionStatement;
  /** The time that the scene shows, in ms since the trace began. */
  readonly t: number;
}

/** Every server's state, and the index of the first event that comes after it. */
export type Snapshot = Pick<Frame, "holdings" | "moment">;

/** Returns a scene that shows the board's row with index `row`, with the row's label as its caption. */
export function buildLabelScene(frame: Frame, row: number, context: SceneContext): PlannedScene {
  const label = formatRowLabel(frame.cause, context.rows.words);
  const isStep = frame.cause.kind === "step" || frame.cause.kind === "first" || "at" in frame.cause;
  return { label, ...buildScene(frame, row + 1, context), ...(isStep && { begins: label }) };
}

/** @param changed the servers whose votes are highlighted */
export function buildScene(
  { holdings, moment }: Snapshot,
  rowCount: number,
  { view, rows, lastWrites, ownVotes, networkAt }: SceneContext,
  changed: ReadonlySet<number> = new Set(),
): PlannedScene {
  const leaders = countLeaders(holdings);
  const sids = [...holdings.keys()];
  const cells = [...holdings].map(([sid, holding]) =>
    buildCell(sid, holding, { ...rows, leaders, isChanged: changed.has(sid), same: false }),
  );
  const follows = [...holdings.values()].flatMap((holding, column) => {
    const leader = "leader" in holding ? sids.indexOf(holding.leader ?? -1) : -1;
    return leader < 0 || leader === column ? [] : [[column, leader] as const];
  });
  const scene = {
    ...{ cells, rowCount, follows, network: networkAt(cells), t: findLastChangeTime(view, moment) },
    tallies: buildTallies(countVotes(holdings, moment, view), rows.words),
  };
  // Logs show a server's data only when it votes.
  if (view.trace.header.source === "log") return scene;
  return {
    ...scene,
    writes: [...holdings].map(([sid, { kind }]) => {
      const zxid = lastWrites.of(sid, moment)?.zxid ?? 0n;
      // A server may vote with the zxid that starts an epoch, which is not a write. Showing both would confuse.
      const isReplaced = kind === "vote" && ownVotes.of(sid, moment)?.zxid !== zxid;
      return isReplaced ? "" : formatBoardZxid(zxid, rows.notation);
    }),
    presence: sids.map((sid) => view.servers.of(sid, moment)?.presence ?? "off"),
  };
}

export function trackOwnVotes(view: ZooKeeperView) {
  const initial = new Map(view.trace.header.cluster.servers.map(({ sid, zxid }) => [sid, { zxid }]));
  return view.follow(initial, (event) =>
    event.type === "vote" && event.by === "initial" ? { zxid: event.vote.zxid } : undefined,
  );
}

/** Returns the two highest counts above one vote, or else a single count. A guessed quorum gives none. */
export function buildTallies(counts: readonly VoteCount[], words: BoardMessages): Tally[] {
  const shared = counts.filter(({ sids }) => sids.length > 1);
  const isNamed = shared.length > 0 || counts.length === 1;
  return (shared.length > 0 ? shared.slice(0, 2) : counts.slice(0, 1)).flatMap((count) => {
    const { have, need, of, isEnough, guessed, vote } = count;
    if (guessed || vote.leader === null) return [];
    const candidate = isNamed && { candidate: words.server(vote.leader) };
    return [{ ...candidate, text: words.votes(count), have, need, of, isEnough }];
  });
}

const visibleEvents: ReadonlySet<string> = new Set(["step", "state", "vote", "phase", "propose", "logged"]);

/** Returns the time of the last event before a moment that changes what a scene shows. */
function findLastChangeTime({ trace }: ZooKeeperView, moment: number): number {
  for (let index = moment - 1; index >= 0; index--) {
    const event = trace.events[index];
    if (event && visibleEvents.has(event.type)) return event.t;
  }
  return 0;
}
