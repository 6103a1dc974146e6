/** Messages that tell of failures, by the names of their signatures: all texts of ZooKeeper 3.4 to 3.9. */

import type { Pattern } from "../model/record.ts";
import { voteFailures } from "./connection-errors.ts";
import { endFailures } from "./exit-errors.ts";
import { lastingError } from "./persistent-errors.ts";
import { mishaps } from "./recoverable-errors.ts";
import { serviceFailures } from "./replication-errors.ts";
import { startFailures } from "./startup-errors.ts";
import { halfLines } from "./truncated.ts";

/** Every message of a failure that no other kind of entry covers. */
export const failurePatterns: readonly Pattern[] = [
  ...startFailures,
  ...voteFailures,
  ...serviceFailures,
  ...endFailures,
  ...mishaps,
  lastingError,
  ...halfLines,
];
