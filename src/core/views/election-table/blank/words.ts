/** The texts of a sheet. The page words its sheet with them too, so the messages are passed in. */
import { sidsOf } from "../../../lists.ts";
import type { ElectionTableMessages } from "../../../messages/election-table.en.ts";
import { describeNetwork } from "../../../render/headings.ts";
import { parseStep, serversOf } from "../../../trace/parse-step.ts";
import type { ZooKeeperView } from "../../../trace/trace-view.ts";
import { shortZxid } from "../../../zxid.ts";
import { formatElectionTableVote } from "../../notation.ts";
import { describeAssumedVotes } from "../notes/assumptions.ts";
import { describeQuorum } from "../notes/legend.ts";
import { ZxidKey } from "../notes/zxid-key.ts";
import type { BlankMessages } from "./messages.en.ts";
import { hasPlainMajority } from "./rules.ts";
import { type Cell, type Column, isAbsence, isGap, type Label, type Sheet, type Value } from "./sheet.ts";

export interface SheetWording {
  readonly messages: ElectionTableMessages;
  readonly blank: BlankMessages;
}

const notation = { withColon: true, withEpoch: false };

export function formatColumn(column: Column, { messages }: SheetWording): string {
  return column === "votes" ? messages.votesHeading : messages.server(column);
}

export function formatLabel(label: Label, wording: SheetWording): string {
  const { messages, blank } = wording;
  switch (label.kind) {
    case "step": {
      const text = formatStep(label, wording);
      return label.number === undefined ? text : messages.withStepNumber(label.number, text);
    }
    case "round":
      return messages.round(label.round);
    case "first-vote":
      return blank.firstVote;
    case "result":
      return messages.result;
    default:
      return messages[label.kind];
  }
}

export function isIndented({ kind }: Label): boolean {
  return kind !== "step" && kind !== "first" && kind !== "before";
}

/** Unlike the label in the solved table, it names no leader, no winner, and no servers that join. */
function formatStep({ action, leaders }: Extract<Label, { kind: "step" }>, { messages, blank }: SheetWording): string {
  const step = parseStep(action);
  if (leaders.length > 0) {
    const others = (serversOf(step) ?? []).filter((sid) => !leaders.includes(sid));
    return blank.leaderStep(step.kind, leaders.length, others);
  }
  if (step.partition) return messages.sides(step.partition);
  if (step.write?.reach) return blank.unfinishedWrite(step.write.count, step.write.reach);
  return messages.step(action, undefined);
}

export function formatValue(value: Value, { messages }: SheetWording): string {
  if (typeof value === "object") return formatElectionTableVote(value, notation);
  if (typeof value === "bigint") return shortZxid(value);
  return isAbsence(value) ? messages.holding[value] : String(value);
}

const gapTexts = { vote: "(__, __)", state: "______", count: "__" };

export function formatCell(cell: Cell, wording: SheetWording): string {
  if (isGap(cell)) return gapTexts[cell.kind];
  return cell.kind === "given" ? formatValue(cell.value, wording) : "";
}

/** The paragraphs below the headline: how to fill in the sheet, who may vote, and how to read the zxids. */
export function describeSheet({ columns, rows }: Sheet, view: ZooKeeperView, wording: SheetWording): string[] {
  const { messages, blank } = wording;
  const cells = rows.flatMap((row) => row.cells);
  const howTo = [blank.onlyAnswer];
  if (rows.some(({ label }) => label.kind === "round")) howTo.push(blank.rounds);
  if (columns.includes("votes")) howTo.push(blank.counts);
  howTo.push(blank.states);
  const steps = rows.flatMap(({ label }) => (label.kind === "step" ? [label] : []));
  if (steps.some(({ number }) => number !== undefined)) howTo.push(blank.laterSteps);
  if (steps.some(({ leaders }) => leaders.length > 0)) howTo.push(blank.dash);

  const { header } = view.trace;
  const { servers } = header.cluster;
  const setting: string[] = [];
  if (!hasPlainMajority(view)) setting.push(...describeQuorum(view, messages));
  const observers = sidsOf(servers.filter(({ role }) => role === "observer"));
  if (observers.length > 0) setting.push(blank.observers(observers));
  const listVotes = () => cells.flatMap((cell) => (isGap(cell) && typeof cell.right === "object" ? [cell.right] : []));
  setting.push(...describeAssumedVotes(servers, listVotes, messages));
  const key = new ZxidKey(view, { messages, notation });
  const zxids = cells.flatMap((cell) => (cell.kind === "given" && typeof cell.value === "bigint" ? [cell.value] : []));
  setting.push(...key.describeGiven(), ...key.describeNew(zxids, "nobody"));

  const paragraphs = [messages.sentences(howTo), messages.sentences(setting), describeNetwork(header, messages)];
  return paragraphs.filter((text) => text !== "");
}
