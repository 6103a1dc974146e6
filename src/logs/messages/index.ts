/** Messages that tell of failures, by the names of their signatures: all texts of ZooKeeper 3.4 to 3.9. */

import type { Pattern } from "../model/record.ts";
import { connectionErrorPatterns } from "./connection-errors.ts";
import { exitErrorPatterns } from "./exit-errors.ts";
import { persistentErrorPattern } from "./persistent-errors.ts";
import { recoverableErrorPatterns } from "./recoverable-errors.ts";
import { replicationErrorPatterns } from "./replication-errors.ts";
import { startupErrorPatterns } from "./startup-errors.ts";
import { truncatedPatterns } from "./truncated.ts";

/** Every message of a failure that no other kind of entry covers. */
export const failurePatterns: readonly Pattern[] = [
  ...startupErrorPatterns,
  ...connectionErrorPatterns,
  ...replicationErrorPatterns,
  ...exitErrorPatterns,
  ...recoverableErrorPatterns,
  persistentErrorPattern,
  ...truncatedPatterns,
];
