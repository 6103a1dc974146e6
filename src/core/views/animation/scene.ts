/**
 * A scene is one picture of the servers, with a caption. Each row of the election table gets one or more scenes, and a
 * scene shows the table's first `rowCount` rows. Its `source` quotes FastLeaderElection.lookForLeader in release 3.8.0.
 */
import type { ElectionTableMessages } from "../../messages/election-table.en.ts";
import type { Scene, Tally } from "../../render/animation.ts";
import type { NetworkLookup } from "../../render/election-table/network-faults.ts";
import type { ZooKeeperView } from "../../trace/trace-view.ts";
import { describeDelay } from "../election-table/notes/delays.ts";
import { countVotes } from "../election-table/rows/count-votes.ts";
import type { Row, VoteCount } from "../election-table/rows/row.ts";
import { buildCell, countLeaders } from "../election-table/wording/render-cells.ts";
import type { RowContext } from "../election-table/wording/render-rows.ts";
import { formatRowLabel } from "../election-table/wording/row-labels.ts";
import type { AnimationMessages, CaptionStatement } from "./messages.en.ts";

export interface AnimationContext extends RowContext {
  readonly view: ZooKeeperView;
  readonly animationMessages: AnimationMessages;
  /** The page lets the user add steps to the run. */
  readonly isChangeable: boolean;
}

/** For the scenes of one row. A `rowCount` of `rowIndex` still hides that row, and `rowIndex + 1` shows it. */
export interface SceneContext extends AnimationContext {
  readonly row: Row;
  readonly rowIndex: number;
  readonly above: Row | undefined;
  /** The server in each column. */
  readonly columnSids: readonly number[];
  readonly networkAt: NetworkLookup;
}

/** A scene before its caption is worded. The caption is `label`, `lostRoles` and `statement`, in this order. */
export interface PlannedScene extends Omit<Scene, "caption"> {
  /** The label of the table's row, such as "S3 fails". */
  readonly label?: string | undefined;
  readonly lostRoles?: CaptionStatement | undefined;
  readonly statement?: CaptionStatement | undefined;
  /** The time in the run, in ms. */
  readonly t: number;
  /** The scene shows the states just before the event at this index. */
  readonly index: number;
}

/** The row's servers, with its label as the caption. The user can jump to a step, and to a time in real logs. */
export function buildLabelScene(context: SceneContext): PlannedScene {
  const { row, rowIndex, view, messages } = context;
  const label = formatRowLabel(row.cause, messages);
  const delay = row.cause.kind === "looking" ? describeDelay(row.cause, view, messages) : undefined;
  const isJumpTarget = row.cause.kind === "step" || row.cause.kind === "first" || "at" in row.cause;
  const scene = { label, ...buildScene(row, rowIndex + 1, context) };
  return { ...scene, ...(isJumpTarget && { begins: label }), ...(delay && { delayReason: delay.text }) };
}

/** Draws the servers, without a caption. `changed` are those whose votes are highlighted. */
export function buildScene(
  { cellStates, moment }: Pick<Row, "cellStates" | "moment">,
  rowCount: number,
  { view, messages, notation, signs, columnSids, networkAt }: SceneContext,
  changed: ReadonlySet<number> = new Set(),
): PlannedScene {
  const leaders = countLeaders(cellStates);
  const cells = [...cellStates].map(([sid, cellState]) =>
    buildCell(sid, cellState, { messages, notation, signs, leaders, isChanged: changed.has(sid), isSame: false }),
  );
  const follows = [...cellStates.values()].flatMap((cellState, column) => {
    if (!("leader" in cellState) || cellState.leader == null) return [];
    const leader = columnSids.indexOf(cellState.leader);
    return leader < 0 || leader === column ? [] : [[column, leader] as const];
  });
  const scene = {
    cells,
    rowCount,
    follows,
    network: networkAt(cells),
    t: findLastChangeTime(view, moment),
    index: moment,
    tallies: buildTallies(countVotes(cellStates, moment, view), messages),
  };
  if (view.trace.header.source === "log") return scene;
  return { ...scene, presence: columnSids.map((sid) => view.servers.of(sid, moment)?.presence ?? "off") };
}

/**
 * Counters such as "S1: 2 of 3 votes", for the top two candidates that have several votes. If each candidate has one
 * vote, a single counter without a name stands for all. There are none if the quorum size is a guess.
 */
export function buildTallies(counts: readonly VoteCount[], messages: ElectionTableMessages): Tally[] {
  const withSeveralVotes = counts.filter(({ sids }) => sids.length > 1);
  const shown = withSeveralVotes.length > 0 ? withSeveralVotes.slice(0, 2) : counts.slice(0, 1);
  const isNamed = withSeveralVotes.length > 0 || counts.length === 1;
  return shown.flatMap((count) => {
    const { have, need, of, isEnough, guessed, vote } = count;
    if (guessed || vote.leader === null) return [];
    const candidate = isNamed && { candidate: messages.server(vote.leader) };
    return [{ ...candidate, text: messages.votes(count), have, need, of, isEnough }];
  });
}

const visibleEvents: ReadonlySet<string> = new Set(["step", "state", "vote", "phase", "propose", "logged"]);

function findLastChangeTime({ trace }: ZooKeeperView, moment: number): number {
  for (let index = moment - 1; index >= 0; index--) {
    const event = trace.events[index];
    if (event && visibleEvents.has(event.type)) return event.t;
  }
  return 0;
}
