import type { ResultEvent } from "../../trace/format/events.ts";
import type { Explanation } from "../explain/explanation.ts";
import { finalLeaderOf } from "../explain/first-difference.ts";
import type { ExplainedRun, SmallestChange, WhatIf, WhyNot } from "./result-types.ts";

interface Outcome
  extends Pick<Explanation, "answer" | "others">,
    Pick<ResultEvent, "rounds" | "notifications" | "t" | "servers"> {
  readonly leader: number | null;
}

type Found = Extract<SmallestChange, { kind: "found" }>;

export interface WhyNotData extends Omit<WhyNot, "before" | "smallest" | "isBack"> {
  /** True if the server named in `--why-not` is already the leader. */
  readonly leads: boolean;
  /**
   * The smallest change to the scenario that would make the server named in `--why-not` the leader. Null if that server
   * already leads.
   */
  readonly smallest: (Omit<Found, "after"> & { readonly after: Outcome }) | Exclude<SmallestChange, Found> | null;
}

export interface WhatIfData extends Omit<WhatIf, "before" | "after"> {
  readonly before: Outcome;
  readonly after: Outcome;
}

export function toWhyNotData({ sid, loss, gaveUp, smallest }: WhyNot): WhyNotData {
  return { sid, leads: loss === null, loss, gaveUp, smallest: smallest && smallestData(smallest) };
}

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
