import type { ResultEvent } from "../../trace/format/events.ts";
import { finalLeaderOf } from "../explain/first-divergence.ts";
import type { Explanation } from "../facts/explanation.ts";
import type { ExplainedRun, SmallestChange, WhatIf, WhyNot } from "./facts.ts";

/** How a run of the scenario ended. */
interface Outcome
  extends Pick<Explanation, "answer" | "others">,
    Pick<ResultEvent, "rounds" | "notifications" | "t" | "servers"> {
  readonly leader: number | null;
}

type Found = Extract<SmallestChange, { kind: "found" }>;

/** The answer to `--why-not`. */
export interface WhyNotData extends Omit<WhyNot, "before" | "smallest" | "isBack"> {
  /** Whether it leads after all. */
  readonly leads: boolean;
  /** The smallest change with which it would lead; null where it does. */
  readonly smallest: (Omit<Found, "after"> & { readonly after: Outcome }) | Exclude<SmallestChange, Found> | null;
}

/** The answer to `--what-if`: how it ended as it was, how it ends with the changes, and where the two part. */
export interface WhatIfData extends Omit<WhatIf, "before" | "after"> {
  readonly before: Outcome;
  readonly after: Outcome;
}

/** Why a server did not win, as `--json` has it; zxids are still bigints. */
export function toWhyNotData({ sid, loss, gaveUp, smallest }: WhyNot): WhyNotData {
  return { sid, leads: loss === null, loss, gaveUp, smallest: smallest && smallestData(smallest) };
}

/** Two outcomes and where they part, as `--json` has them; zxids are still bigints. */
export function toWhatIfData({ changes, text, before, after, parting }: WhatIf): WhatIfData {
  return { changes, text, before: outcomeData(before), after: outcomeData(after), parting };
}

function smallestData(smallest: SmallestChange): WhyNotData["smallest"] {
  return smallest.kind === "found" ? { ...smallest, after: outcomeData(smallest.after) } : smallest;
}

function outcomeData({ explanation, result }: ExplainedRun): Outcome {
  const { answer, others } = explanation;
  const { rounds, notifications, t, servers } = result;
  return { leader: finalLeaderOf(explanation), answer, others, rounds, notifications, t, servers };
}
