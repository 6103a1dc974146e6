import { trackLastWrites } from "../../core/timeline/history.ts";
import { majorityOf } from "../../core/trace/cluster/quorum.ts";
import type { SyncReason } from "../../core/trace/format/events.ts";
import type { ZooKeeperView } from "../../core/trace/trace-view.ts";
import { compareZxids } from "../../core/zxid.ts";
import {
  buildChoices,
  type DataQuestion,
  type LastWriteQuestion,
  type LearnerDataOutcome,
  type Mistake,
} from "./questions.ts";

const outcomeOrder: readonly LearnerDataOutcome[] = ["gets", "copies", "drops", "keeps", "gives"];

/** The right answer, and then the wrong ones. */
const outcomesByReason: Partial<
  Record<SyncReason, readonly [LearnerDataOutcome, readonly (readonly [Mistake, LearnerDataOutcome])[]]>
> = {
  behind: [
    "gets",
    [
      ["all-copied", "copies"],
      ["learner-keeps", "keeps"],
    ],
  ],
  ahead: [
    "drops",
    [
      ["learner-gives", "gives"],
      ["learner-keeps", "keeps"],
    ],
  ],
  diverged: [
    "drops",
    [
      ["learner-gives", "gives"],
      ["learner-keeps", "keeps"],
    ],
  ],
  "too-far": [
    "copies",
    [
      ["one-by-one", "gets"],
      ["learner-keeps", "keeps"],
    ],
  ],
};

export function dataQuestions(view: ZooKeeperView): DataQuestion[] {
  const writes = trackLastWrites(view);
  return view.ofType("phase").flatMap(({ event, index, line }) => {
    const { sid, phase, detail } = event;
    const { leader, why, from } = detail;
    const [right, wrong] = (phase === "synchronization" && why && outcomesByReason[why]) || [];
    const leaderZxid = writes.of(leader, index)?.zxid;
    // A follower that truncates its log can still keep the writes in memory (ZOOKEEPER-1549). That is too confusing.
    if (right === "drops" && !detail.discarded?.length) return [];
    if (!right || !wrong || from === undefined || leaderZxid === undefined || from === leaderZxid) return [];
    const order = (a: LearnerDataOutcome, b: LearnerDataOutcome) => outcomeOrder.indexOf(a) - outcomeOrder.indexOf(b);
    const choices = buildChoices(right, wrong, order);
    if (!choices) return [];
    return [{ kind: "data", sid, leader, zxid: from, leaderZxid, choices, before: index, lines: [line] }];
  });
}

/** The zxid of the last commit before `index`, or else what counts as committed when the scenario begins. */
function committedAt(view: ZooKeeperView, index: number): bigint {
  const commit = view.ofType("commit", { from: 0, to: index }).at(-1)?.event;
  if (commit) return commit.zxid;
  const { cluster } = view.trace.header;
  const voters = cluster.servers.filter(({ role }) => role === "participant");
  const zxidsDescending = voters.map(({ zxid }) => zxid).sort((a, b) => (a > b ? -1 : 1));
  return cluster.committed ?? zxidsDescending[majorityOf(voters.length) - 1] ?? 0n;
}

export function lastWriteQuestions(view: ZooKeeperView): LastWriteQuestion[] {
  const writes = trackLastWrites(view);
  return view.segments.flatMap((segment) => {
    const { from, to, settled } = segment;
    const [before] = view.leadersAt(from);
    const after = settled?.event.leader;
    const crash = view.ofType("state", segment).find(({ event }) => {
      const { sid, to: state } = event;
      return sid === before?.sid && state === "DOWN";
    });
    if (!before || !crash || !settled || after == null) return [];
    const lastWrites = [...writes.at(from)].map(([sid, { zxid }]) => ({ sid, zxid })).sort((a, b) => a.sid - b.sid);
    const survivingZxid = writes.of(after, to)?.zxid ?? 0n;
    const largest = lastWrites.reduce((most, { zxid }) => (zxid > most ? zxid : most), 0n);
    const committed = committedAt(view, from);
    const choices = buildChoices<bigint>(
      survivingZxid,
      [
        ["newest-write-stays", largest],
        ["only-committed-stay", committed < survivingZxid ? committed : undefined],
      ],
      compareZxids,
    );
    if (!choices) return [];
    const question = { failed: before.sid, leader: after, writes: lastWrites, choices };
    return [{ kind: "last-write", ...question, before: settled.index, lines: [crash.line, settled.line] }];
  });
}
