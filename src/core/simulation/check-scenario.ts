import type { Cluster } from "../scenario/model/cluster.ts";
import type { PlannedDescription } from "../scenario/model/description.ts";
import { normalize } from "../scenario/normalize/normalize.ts";
import { refuseDecidingGuess } from "../scenario/plan/guessed-zxids.ts";
import { findLeaderBefore } from "./simulate.ts";

/**
 * Validates a ZooKeeper scenario as the command line does, for a caller that loads no other protocol.
 *
 * @throws InputError also if an unknown zxid decides an election, or if a step needs a past that the values cannot have
 */
export function checkScenario(description: PlannedDescription): Cluster {
  refuseDecidingGuess(description, {}, findLeaderBefore);
  return normalize(description, {});
}
