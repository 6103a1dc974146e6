/**
 * The rows `epoch` and `zxid` of a sheet, from which a student works out the votes. They appear at the top, and again
 * before each later election, or when a voter's values have changed. The row `epoch` appears once epochs have differed.
 */
import type { TraceServer } from "../../../trace/format/events.ts";
import type { ZooKeeperView } from "../../../trace/trace-view.ts";
import { ownVoteAt } from "../../../writes/own-votes.ts";
import { isEpochStart } from "../../../zxid.ts";
import { isUnknownAt, lastWriteAt } from "../rows/shown-values.ts";
import type { SolvedStep, Voter } from "./rules.ts";
import { given, type SheetRow } from "./sheet.ts";

/** "-" is a value that the scenario leaves unknown. */
type Values = { readonly peerEpoch: number | "-"; readonly zxid: bigint | "-" };

interface ValueRows {
  /** The rows above the first step. */
  readonly atTop: SheetRow[];
  /** For each step, the rows below its label. Empty if the rows further up are enough. */
  readonly byStep: SheetRow[][];
}

export function buildValueRows(steps: readonly SolvedStep[], view: ZooKeeperView): ValueRows {
  const firstWithEpochs = steps.findIndex(({ voters }) => haveSeveralEpochs(voters));
  const firstElection = steps.findIndex(({ outcome }) => outcome.kind === "elected");
  let lastShown = readValues(steps[0]?.voters ?? [], steps[0]?.step.from ?? 0, view);
  const atTop = toRows(lastShown, firstWithEpochs === 0);
  const byStep: SheetRow[][] = [];
  for (const [index, { voters, votingFrom, outcome }] of steps.entries()) {
    const showsEpochs = firstWithEpochs !== -1 && index >= firstWithEpochs;
    const introducesEpochs = index > 0 && index === firstWithEpochs;
    const keepsLeader = outcome.kind === "stays";
    const hasElected = firstElection !== -1 && index > firstElection;
    const isLaterElection = hasElected && voters.length > 0 && !keepsLeader;
    const isOutdated = voters.some(({ sid, own }) => differ(lastShown.get(sid), own, showsEpochs));
    const needsRows = isLaterElection || introducesEpochs || isOutdated;
    if (needsRows) lastShown = readValues(voters, votingFrom, view);
    byStep.push(needsRows ? toRows(lastShown, showsEpochs) : []);
  }
  return { atTop, byStep };
}

/** A voter's `first` vote in a step can be one that it adopted earlier, with another epoch than its `own`. */
function haveSeveralEpochs(voters: readonly Voter[]): boolean {
  return new Set(voters.flatMap(({ own, first }) => [own.peerEpoch, first.peerEpoch])).size > 1;
}

function differ(shown: Values | undefined, own: Values, showsEpochs: boolean): boolean {
  return shown?.zxid !== own.zxid || (showsEpochs && shown.peerEpoch !== own.peerEpoch);
}

function readValues(voters: readonly Voter[], moment: number, view: ZooKeeperView): Map<number, Values> {
  const ownVotes = new Map(voters.map(({ sid, own }) => [sid, own]));
  const { servers } = view.trace.header.cluster;
  return new Map(servers.map((server) => [server.sid, ownVotes.get(server.sid) ?? readNonVoter(server, moment, view)]));
}

/** A zxid such as 1:0 could tell the student who won, so the last write is shown instead. */
function readNonVoter(server: TraceServer, moment: number, view: ZooKeeperView): Values {
  const { zxid, peerEpoch } = ownVoteAt(view, server.sid, moment);
  const lastWrite = isEpochStart(zxid) ? lastWriteAt(view, server.sid, moment) : zxid;
  return {
    peerEpoch: isUnknownAt(view, "peerEpoch", server, moment) ? "-" : peerEpoch,
    zxid: isUnknownAt(view, "zxid", server, moment) ? "-" : lastWrite,
  };
}

function toRows(bySid: ReadonlyMap<number, Values>, showsEpochs: boolean): SheetRow[] {
  const values = [...bySid].sort(([a], [b]) => a - b).map(([, value]) => value);
  const epochs: SheetRow = { label: { kind: "epoch" }, cells: values.map(({ peerEpoch }) => given(peerEpoch)) };
  const zxids: SheetRow = { label: { kind: "zxid" }, cells: values.map(({ zxid }) => given(zxid)) };
  return showsEpochs ? [epochs, zxids] : [zxids];
}
