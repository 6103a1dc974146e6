import type { ElectionTableMessages } from "../../messages/election-table.en.ts";
import type { Block } from "../../render/document.ts";
import type { Symbols } from "../../render/style.ts";
import type { Vote } from "../../trace/format/events.ts";
import type { ZooKeeperView } from "../../trace/trace-view.ts";
import { TraceView } from "../../trace/trace-view.ts";
import { buildChapters, type Frame, votesIn } from "../../zookeeper/views/election-table/build-rows.ts";
import { splitFirstRounds } from "../../zookeeper/views/election-table/collapse-rows.ts";
import { describeExampleVote, describeSpecialCells } from "../../zookeeper/views/election-table/header.ts";
import { createHeaderJoiner, selectStep } from "../../zookeeper/views/election-table/render.ts";
import { buildElectionTable } from "../../zookeeper/views/election-table/render-rows.ts";
import {
  chooseElectionTableNotation,
  type ElectionTableNotation,
  needsEpochs,
} from "../../zookeeper/views/notation.ts";
import type { Question } from "./questions/question-types.ts";

/** Of a longer table, only the last scenario step is shown. */
const maxRows = 8;

/** One notation for all questions about an election. */
export function chooseQuizNotation(view: ZooKeeperView, questions: readonly Question[]): ElectionTableNotation {
  const { split, withEpoch } = chooseElectionTableNotation(
    view,
    buildChapters(view).flatMap(({ frames }) => frames.map(votesIn)),
  );
  const zxids = view.trace.header.cluster.servers.map(({ zxid }) => zxid);
  const asked = questions.flatMap((question) => {
    if (question.kind === "vote") return question.choices.map(({ value }) => value.zxid);
    return question.kind === "data" ? [question.zxid, question.leaderZxid] : [];
  });
  return { split: split || needsEpochs([...zxids, ...asked]), withEpoch };
}

interface ElectionTableContext {
  readonly words: ElectionTableMessages;
  readonly signs: Symbols;
  readonly notation: ElectionTableNotation;
}

/** Events from `index` on would reveal the answer. */
export function renderElectionTableBefore(view: ZooKeeperView, index: number, context: ElectionTableContext): Block[] {
  const { header, events } = view.trace;
  const chapters = buildChapters(new TraceView({ header, events: events.slice(0, index), result: undefined }));
  const isShown = ({ cause }: Frame) => cause.kind !== "nobody";
  const all = chapters.map((chapter) => ({ ...chapter, frames: chapter.frames.filter(isShown) }));
  const rows = all.reduce((sum, { frames }) => sum + frames.length, 0);
  const shown = rows <= maxRows ? all : selectStep(all.at(-1)?.segment.number ?? 0, all);
  const frames = splitFirstRounds(shown, maxRows);
  if (frames.length === 0) return [];
  const { words } = context;
  const legend = words.sentences(
    [...describeExampleVote(firstVoteIn(frames), context), describeSpecialCells(view, frames, words)].filter(
      (text) => text !== "",
    ),
  );
  const electionTable: Block = {
    kind: "election-table",
    electionTable: buildElectionTable(frames, context),
    join: createHeaderJoiner(words),
  };
  return legend === "" ? [electionTable] : [{ kind: "line", text: legend }, electionTable];
}

/** The example in the legend is usually the winning vote, which would reveal the answer. */
function firstVoteIn(frames: readonly Frame[]): Vote | undefined {
  for (const { cellStates } of frames) {
    for (const cellState of cellStates.values()) if (cellState.kind === "vote") return cellState.vote;
  }
  return undefined;
}
