import type { Pattern } from "../model/log-record-types.ts";
import { connectionErrorPatterns } from "./connection-errors.ts";
import { persistentErrorPattern } from "./lasting-errors.ts";
import { exitErrorPatterns } from "./process-exit-errors.ts";
import { recoverableErrorPatterns } from "./recoverable-errors.ts";
import { replicationErrorPatterns } from "./replication-errors.ts";
import { startupErrorPatterns } from "./startup-errors.ts";
import { truncatedPatterns } from "./truncated-messages.ts";

/** The failure messages of ZooKeeper 3.4 to 3.9, and those that help to explain a failure. */
export const failurePatterns: readonly Pattern[] = [
  ...startupErrorPatterns,
  ...connectionErrorPatterns,
  ...replicationErrorPatterns,
  ...exitErrorPatterns,
  ...recoverableErrorPatterns,
  persistentErrorPattern,
  ...truncatedPatterns,
];
