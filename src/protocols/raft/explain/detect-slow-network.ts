import * as v from "valibot";
import { optionsOf, raftExtension } from "../schemas/scenario-options.ts";
import type { Slow } from "./explanation-types.ts";
import type { RaftTrace } from "./reconstruct-run-from-trace.ts";

const network = v.looseObject({ latency: v.union([v.number(), v.tuple([v.number(), v.number()])]) });

/** Raft needs messages to be much faster than the election timeout (Raft paper §5.6). */
export function detectSlowNetwork({ cluster }: RaftTrace["header"]): Slow | undefined {
  const given = v.safeParse(network, cluster["network"]);
  const part = v.safeParse(raftExtension.schema, cluster["raft"] ?? {});
  if (!given.success || !part.success) return undefined;
  const { latency } = given.output;
  const roundTrip = 2 * (typeof latency === "number" ? latency : latency[1]);
  const { electionTimeout } = optionsOf(part.output);
  return roundTrip >= electionTimeout[0] ? { roundTrip, timeout: electionTimeout } : undefined;
}
