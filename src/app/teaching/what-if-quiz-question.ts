import type { ExplainTools, Source } from "../../protocols/service.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import { parseChanges } from "../../scenario/what-if.ts";
import { explain } from "../explain.ts";

/** Which change to the scenario makes server `sid` the leader? */
export interface WhatIfQuestion {
  readonly sid: number;
  /** For the sample answer. It differs from `sid`, so that the sample does not reveal the solution. */
  readonly exampleSid: number;
  /** In the syntax of `explain --what-if`. */
  readonly smallestChange: string;
}

export interface WhatIfAttempt {
  readonly isRight: boolean;
  readonly leader: number | null;
  /** The number of changes that the user typed. */
  readonly changes: number;
}

type Tools = Pick<ExplainTools, "style">;

/** Each try needs about ten simulations. */
const maxRivals = 3;
const maxServers = 50;

/** Tries a few servers that lost, highest sid first. Returns undefined if none wins after a single change. */
export async function createWhatIfQuestion(
  cluster: Cluster,
  leader: number | null,
  tools: Tools,
): Promise<WhatIfQuestion | undefined> {
  if (cluster.servers.length > maxServers) return undefined;
  const rivals = cluster.servers.filter(({ sid, role }) => role === "participant" && sid !== leader);
  for (const { sid } of rivals.reverse().slice(0, maxRivals)) {
    const { whyNot } = (await explainAsJson(cluster, { whyNot: sid }, tools)) as {
      whyNot: { smallest: { kind: string; changes: readonly object[]; text: string } | null };
    };
    const { smallest } = whyNot;
    if (smallest?.kind === "found" && smallest.changes.length === 1) {
      const exampleSid = cluster.servers.find((server) => server.sid !== sid)?.sid ?? sid;
      return { sid, exampleSid, smallestChange: smallest.text };
    }
  }
  return undefined;
}

/** @throws InputError if the answer is not a valid change for this cluster */
export async function tryChange(
  cluster: Cluster,
  { sid }: WhatIfQuestion,
  text: string,
  tools: Tools,
): Promise<WhatIfAttempt> {
  const changes = parseChanges(text).length;
  const { whatIf } = (await explainAsJson(cluster, { whatIf: text }, tools)) as {
    whatIf: { after: { leader: number | null } };
  };
  const { leader } = whatIf.after;
  return { isRight: leader === sid && changes === 1, leader, changes };
}

async function explainAsJson(
  cluster: Cluster,
  asked: { whyNot: number } | { whatIf: string },
  { style }: Tools,
): Promise<unknown> {
  const source: Source = { kind: "cluster", cluster };
  const tools = { style, argumentsFor: () => [], reportTruncatedTrace: () => {} };
  const { text } = await explain(source, { format: "json", ...asked }, tools);
  return JSON.parse(text);
}
