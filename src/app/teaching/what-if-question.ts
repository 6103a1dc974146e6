import type { ExplainTools, Source } from "../../protocols/api/protocol-service.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import { parseChanges } from "../../scenario/what-if/parse-changes.ts";
import { explain } from "../run/explain.ts";

/** Which change makes a server the leader? Any that does is right: what is typed is run. */
export interface WhatIfQuestion {
  readonly sid: number;
  /** Another server, to show how changes are written. */
  readonly other: number;
  /** The smallest change that does it, as `explain --what-if` takes it. */
  readonly smallest: string;
}

/** What a change came to. */
export interface WhatIfAttempt {
  readonly isRight: boolean;
  readonly leader: number | null;
  /** How many changes it was. */
  readonly changes: number;
}

type Tools = Pick<ExplainTools, "style">;

/** The search for one server runs its election some ten times. */
const mostRivals = 3;
const mostServers = 50;

/** Of those who do not lead, the one with the largest sid that a single change makes the leader. */
export async function createWhatIfQuestion(
  cluster: Cluster,
  leader: number | null,
  tools: Tools,
): Promise<WhatIfQuestion | undefined> {
  if (cluster.servers.length > mostServers) return undefined;
  const rivals = cluster.servers.filter(({ sid, role }) => role === "participant" && sid !== leader);
  for (const { sid } of rivals.reverse().slice(0, mostRivals)) {
    const { whyNot } = (await ask(cluster, { whyNot: sid }, tools)) as {
      whyNot: { smallest: { kind: string; changes: readonly object[]; text: string } | null };
    };
    const { smallest } = whyNot;
    if (smallest?.kind === "found" && smallest.changes.length === 1) {
      const other = cluster.servers.find((server) => server.sid !== sid)?.sid ?? sid;
      return { sid, other, smallest: smallest.text };
    }
  }
  return undefined;
}

/** @throws InputError for what is no change of this cluster */
export async function tryChange(
  cluster: Cluster,
  { sid }: WhatIfQuestion,
  text: string,
  tools: Tools,
): Promise<WhatIfAttempt> {
  const changes = parseChanges(text).length;
  const { whatIf } = (await ask(cluster, { whatIf: text }, tools)) as { whatIf: { after: { leader: number | null } } };
  const { leader } = whatIf.after;
  return { isRight: leader === sid && changes === 1, leader, changes };
}

async function ask(
  cluster: Cluster,
  asked: { whyNot: number } | { whatIf: string },
  { style }: Tools,
): Promise<unknown> {
  const source: Source = { kind: "cluster", cluster };
  const tools = { style, argumentsFor: () => [], runsAgain: () => {} };
  const { text } = await explain(source, { format: "json", ...asked }, tools);
  return JSON.parse(text);
}
