import { formatServerRanges } from "../../messages/format-server-lists.ts";
import type { Block } from "../../render/document.ts";
import type { Explanation } from "../explain/explanation.ts";
import { findExecutedBranches, type JavaBranch, javaBranches } from "../explain/java-branches.ts";
import type { SourceTourMessages } from "./messages.en.ts";
import { branchSteps, getTourStep, sourceTour, type TourStop } from "./stops.ts";

/** Renders the tour through ZooKeeper's source, method by method, from server startup to the end of an election. */
export function renderSourceTour(texts: SourceTourMessages): Block[] {
  return [
    { kind: "title", text: texts.title, note: texts.version },
    ...sourceTour.flatMap(({ method, steps }): Block[] => [
      { kind: "heading", text: method },
      ...steps.map((id): Block => ({ kind: "entry", label: getTourStep(id).name, text: texts.steps[id] })),
    ]),
    ...renderTourStop("loop", texts),
    { kind: "line", text: texts.after },
  ];
}

/**
 * Renders the description of one branch of the Java method lookForLeader.
 *
 * @param who the servers that ran the branch, shown as a note
 */
function branchBlock(branch: JavaBranch, texts: SourceTourMessages, who?: string): Block {
  const text = texts.branches[branch];
  return { kind: "entry", label: String(branchSteps[branch].line), text, ...(who !== undefined && { note: who }) };
}

/**
 * Renders one entry of the guided tour through ZooKeeper's source code. If `place` is "loop", renders every branch of
 * the election loop in lookForLeader.
 */
export function renderTourStop(place: TourStop, texts: SourceTourMessages): Block[] {
  if (place === "loop" || "branch" in place) {
    const shown = place === "loop" ? javaBranches : [place.branch];
    return [
      { kind: "heading", text: texts.loop, note: texts.loopNote },
      ...shown.map((branch) => branchBlock(branch, texts)),
    ];
  }
  const method = sourceTour.find(({ steps }) => steps.includes(place.step))?.method ?? "";
  return [
    { kind: "heading", text: method },
    { kind: "entry", label: getTourStep(place.step).name, text: texts.steps[place.step] },
  ];
}

/** Renders each branch of lookForLeader that ran in an election, with the servers that ran it. */
export function renderExecutedBranches({ parts }: Pick<Explanation, "parts">, texts: SourceTourMessages): Block[] {
  const ran = findExecutedBranches(parts.flatMap(({ facts }) => facts));
  if (ran.length === 0) return [];
  return [
    { kind: "heading", text: texts.ran, note: texts.loopNote },
    ...ran.map(({ branch, sids }) => branchBlock(branch, texts, formatServerRanges(sids, "-").join(", "))),
  ];
}

/** One step of the tour through ZooKeeper's source. */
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

/**
 * Builds the JSON data for `zk-elect rules --source`, which explains ZooKeeper's Java code. The paragraphs are in the
 * order in which the code runs.
 */
export function buildSourceTourData(texts: SourceTourMessages): TourStepData[] {
  return [
    ...sourceTour.flatMap(({ method, steps }) =>
      steps.map((id) => ({ method, step: getTourStep(id).name, text: texts.steps[id], java: getTourStep(id).java })),
    ),
    ...javaBranches.map((branch) => ({
      ...{ method: texts.loop, line: branchSteps[branch].line },
      ...{ text: texts.branches[branch], java: branchSteps[branch].java },
    })),
  ];
}
