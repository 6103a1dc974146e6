import { formatServerRanges } from "../../../locales/shared/lists.ts";
import type { Block } from "../../../render/blocks.ts";
import { findExecutedBranches, type JavaBranch, javaBranches } from "../../explain/java-branches.ts";
import type { Explanation } from "../../facts/explanation.ts";
import type { SourceTourMessages } from "../../locales/en/source-tour.ts";
import { branchSteps, getTourStep, sourceTour, type TourStop } from "../content/source-tour.ts";

/** The way from the start of a server to the end of an election, method by method. */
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

/** @param who ran it, where that is told */
function branchBlock(branch: JavaBranch, texts: SourceTourMessages, who?: string): Block {
  const text = texts.branches[branch];
  return { kind: "entry", label: String(branchSteps[branch].line), text, ...(who !== undefined && { note: who }) };
}

/** What the walk says at one place, with the method in which that stands. */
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

/** The branches of lookForLeader that ran in an election, each once, and at which servers. */
export function renderExecutedBranches({ parts }: Pick<Explanation, "parts">, texts: SourceTourMessages): Block[] {
  const ran = findExecutedBranches(parts.flatMap(({ facts }) => facts));
  if (ran.length === 0) return [];
  return [
    { kind: "heading", text: texts.ran, note: texts.loopNote },
    ...ran.map(({ branch, sids }) => branchBlock(branch, texts, formatServerRanges(sids, "-").join(", "))),
  ];
}

/** A step of the walk as data. */
interface WalkedStep {
  readonly method: string;
  /** The member that it looks at. */
  readonly step?: string;
  /** Of FastLeaderElection.java, where it is a branch of the loop. */
  readonly line?: number;
  readonly text: string;
  readonly java: readonly string[];
}

/** The same as data, in their order. */
export function buildSourceTourData(texts: SourceTourMessages): WalkedStep[] {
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
