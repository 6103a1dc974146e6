/**
 * Arranges the text below the table: why the votes marked with `*` changed, and the notes.
 *
 *   Step 3  * S1 and S2 changed their votes to S3: same zxid, higher server id (3 > 2)
 *
 *   The votes of S4 and S5 change nothing, because S3 is already the leader.
 */
import type { Block } from "../../../render/document.ts";
import type { ZooKeeperView } from "../../../trace/trace-view.ts";
import { formatComparison, type Wording } from "../../notation.ts";
import { findData, isHiddenStep, type StepRows, zxidsIn } from "../rows/row.ts";
import type { TracePart } from "../rows/select-steps.ts";
import { describeDelays } from "./delays.ts";
import { describeNotes, isShortNote, type Note, type NoteContext } from "./notes.ts";
import { describeStepNotes } from "./step-notes.ts";
import { findRepeatedTieBreaks, findVoteChangeReasons } from "./vote-change-reasons.ts";
import { type ZxidKey, zxidsNamedBy } from "./zxid-key.ts";

export function renderFooter(part: TracePart, steps: readonly StepRows[], context: NoteContext, key: ZxidKey): Block[] {
  const { view, messages } = context;
  const rows = steps.flatMap((stepRows) => stepRows.rows);
  const allNotes =
    part.kind === "step" ? describeStepNotes(part.before, steps, context) : describeNotes(steps, context);
  const shownNotes = allNotes.filter(({ step, needsRows }) => !needsRows || !isHiddenStep(step, rows));
  const definitions = defineNewValues(steps, shownNotes, key, context);
  const notes = [...describeDelays(steps, view, messages), ...definitions, ...shownNotes];
  const showsSeveralSteps = part.kind === "run" && view.steps.length > 1;
  return showsSeveralSteps ? listByStep(steps, notes, context) : listWithoutSteps(steps, notes, context);
}

function listWithoutSteps(steps: readonly StepRows[], notes: readonly Note[], wording: Wording): Block[] {
  return [
    ...describeVoteReasons(steps, wording).map((text): Block => ({ kind: "entry", text, isMarked: true })),
    ...notes.map(({ text, isEssential }): Block => ({ kind: "line", text, ...(isEssential && { isEssential }) })),
  ];
}

/** The first entry of each step has a label such as "Step 2". Notes on the whole run come last. */
function listByStep(steps: readonly StepRows[], notes: readonly Note[], context: NoteContext): Block[] {
  const { messages, isBrief } = context;
  const entries: { step: number; text: string; isMarked: boolean; isEssential?: boolean | undefined }[] = [];
  // A tie-break is a step in which only the sid decided. Such steps share one entry, listed under the first.
  const tieBreaks = isBrief ? findRepeatedTieBreaks(steps) : [];
  for (const stepRows of steps) {
    const step = stepRows.segment.number;
    if (step === tieBreaks[0]) entries.push({ step, text: messages.tieBreaks(tieBreaks), isMarked: true });
    // Step 0 is the time before the first step.
    if (step === 0 || tieBreaks.includes(step)) continue;
    for (const text of describeVoteReasons([stepRows], context)) entries.push({ step, text, isMarked: true });
  }

  const rows = steps.flatMap((stepRows) => stepRows.rows);
  const onWholeRun: Block[] = [];
  for (const { step, text, isEssential } of notes) {
    // A lasting effect of a hidden step, such as a lost write, becomes a note on the whole run.
    if (!step || isHiddenStep(step, rows)) onWholeRun.push({ kind: "line", text });
    else entries.push({ step, text, isMarked: false, isEssential });
  }

  entries.sort((a, b) => a.step - b.step);
  const labelled = entries.map(({ step, text, isMarked, isEssential }, index): Block => {
    const label = step === entries[index - 1]?.step ? "" : messages.stepLabel(step);
    return { kind: "entry", label, text, isMarked, ...(isEssential && { isEssential }) };
  });
  return [...labelled, ...onWholeRun];
}

export function describeVoteReasons(steps: readonly StepRows[], { messages, notation }: Wording): string[] {
  const { inSentence } = messages.mixedZxids;
  return findVoteChangeReasons(steps).map(({ rule, sids, to, votes, old, areZxidsZero, always }) => {
    const numbers = votes && rule !== "restart" ? formatComparison(rule, votes, inSentence, notation) : undefined;
    return always ? messages.always(rule, areZxidsZero) : messages.reason(rule, sids, to, numbers, old);
  });
}

/** Defines zxids such as 2:0, and new epochs, in the first step that shows them. */
function defineNewValues(
  steps: readonly StepRows[],
  notes: readonly Note[],
  key: ZxidKey,
  context: NoteContext,
): Note[] {
  const { view, messages } = context;
  // The legend of real logs explains all their zxids.
  if (view.trace.header.source === "log") return [];
  // `key` gives each definition only once, so the order matters: the notes, then the zxids, and then the epochs.
  for (const { explains } of notes) if (explains) key.skipDefinitionOf(explains);

  const inRows = steps.map(({ segment, rows }) => ({ step: segment.number, zxids: rows.flatMap(zxidsIn) }));
  const inNotes = notes.flatMap(({ about }) => (about ? [{ step: about.step, zxids: zxidsNamedBy(about) }] : []));
  const definitions: Note[] = [];
  for (const { step, zxids } of [...inRows, ...inNotes].sort((a, b) => a.step - b.step)) {
    const sentences = key.describeNew(zxids, isShortNote(step, context) ? "nobody" : "leader-and-joiners");
    if (sentences.length > 0) definitions.push({ step, text: messages.sentences(sentences), isEssential: true });
  }

  const step = findStepWithNewEpoch(steps, view);
  if (step !== undefined) definitions.push(...key.describeNewEpoch().map((text) => ({ text, step })));
  return definitions;
}

/** The first step whose row `epoch` has a value that the scenario does not give. */
function findStepWithNewEpoch(steps: readonly StepRows[], view: ZooKeeperView): number | undefined {
  const { servers } = view.trace.header.cluster;
  const hasRisen = (epoch: bigint | undefined, column: number) => Number(epoch) > (servers[column]?.epoch ?? 0);
  const first = steps.find(({ rows }) => rows.some((row) => findData(row, "peerEpoch")?.values.some(hasRisen)));
  return first?.segment.number;
}
