import type { Explanation } from "../../explain/explanation.ts";
import { findExecutedBranches, type JavaBranch, javaBranches } from "../../explain/java-branches.ts";
import { createMessageLookup } from "../../messages/languages.ts";
import type { Block } from "../../render/document.ts";
import { formatServerRanges } from "../../text/format-lists.ts";
import type { SourceTourMessages } from "./messages.en.ts";
import * as en from "./messages.en.ts";
import * as zhCN from "./messages.zh-CN.ts";
import { branchSteps, getTourStep, sourceTour, type TourStop } from "./stops.ts";

export const sourceTourMessagesOf = createMessageLookup({ en, "zh-CN": zhCN });

export function renderSourceTour(messages: SourceTourMessages): Block[] {
  return [
    { kind: "title", text: messages.title, note: messages.version },
    ...sourceTour.flatMap(({ method, steps }): Block[] => [
      { kind: "heading", text: method },
      ...steps.map((id): Block => ({ kind: "entry", label: getTourStep(id).name, text: messages.steps[id] })),
    ]),
    ...renderTourStop("loop", messages),
    { kind: "line", text: messages.after },
  ];
}

function branchBlock(branch: JavaBranch, messages: SourceTourMessages, who?: string): Block {
  const text = messages.branches[branch];
  return { kind: "entry", label: String(branchSteps[branch].line), text, ...(who !== undefined && { note: who }) };
}

/** "loop" renders every branch of lookForLeader. */
export function renderTourStop(place: TourStop, messages: SourceTourMessages): Block[] {
  if (place === "loop" || "branch" in place) {
    const shown = place === "loop" ? javaBranches : [place.branch];
    return [
      { kind: "heading", text: messages.loop, note: messages.loopNote },
      ...shown.map((branch) => branchBlock(branch, messages)),
    ];
  }
  const method = sourceTour.find(({ steps }) => steps.includes(place.step))?.method ?? "";
  return [
    { kind: "heading", text: method },
    { kind: "entry", label: getTourStep(place.step).name, text: messages.steps[place.step] },
  ];
}

export function renderExecutedBranches({ parts }: Pick<Explanation, "parts">, messages: SourceTourMessages): Block[] {
  const ran = findExecutedBranches(parts.flatMap(({ facts }) => facts));
  if (ran.length === 0) return [];
  return [
    { kind: "heading", text: messages.ran, note: messages.loopNote },
    ...ran.map(({ branch, sids }) => branchBlock(branch, messages, formatServerRanges(sids, "-").join(", "))),
  ];
}

interface TourStepData {
  readonly method: string;
  /**
   * The label of this paragraph in `zk-elect rules --source`, such as "loadDataBase". Paragraphs about the Java method
   * lookForLeader have a `line` number instead.
   */
  readonly step?: string;
  /**
   * The line of FastLeaderElection.java that this paragraph explains. Only paragraphs about the method lookForLeader
   * have a line number.
   */
  readonly line?: number;
  readonly text: string;
  readonly java: readonly string[];
}

export function buildSourceTourData(messages: SourceTourMessages): TourStepData[] {
  return [
    ...sourceTour.flatMap(({ method, steps }) =>
      steps.map((id) => ({ method, step: getTourStep(id).name, text: messages.steps[id], java: getTourStep(id).java })),
    ),
    ...javaBranches.map((branch) => ({
      method: messages.loop,
      line: branchSteps[branch].line,
      text: messages.branches[branch],
      java: branchSteps[branch].java,
    })),
  ];
}
