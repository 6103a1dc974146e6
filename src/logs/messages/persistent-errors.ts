/**
 * Errors without a specific fix that affect a server until it restarts. They are reported wherever they are in a log.
 */

import type { Pattern } from "../model/record.ts";
import { defineFailure } from "./define-message.ts";

// The beginnings of error messages whose effect lasts until a restart. They are logged by, in this order: SecretUtils,
// X509Util, ZKConfig; MetricsProviderBootstrap; NIOServerCnxnFactory, NettyServerCnxnFactory; ZooKeeperServer;
// FileTxnSnapLog; CommitProcessor; SaslServerCallbackHandler, SecurityUtils; ServiceUtils.
const texts = [
  ...[
    "Exception occurred when reading secret from file",
    "Error parsing config property",
    "Error while configuration from",
  ],
  "Cannot boot MetricsProvider",
  ...[
    "Selector failed to open",
    "Error reconfiguring client port",
    "X509 Auth provider not found",
    "Auth provider not found",
  ],
  ...["Error updating DB", "Unable to truncate Txn log"],
  ...["Unexpected exception causing CommitProcessor to exit", "Exception thrown by downstream processor"],
  ...["Failed to set name based on Kerberos", "server principal name/hostname determination error"],
  "Fatal error, JVM should exit with code",
];

export const persistentErrorPattern: Pattern = defineFailure(
  "lasting-error",
  texts,
  new RegExp(`^(?:${texts.join("|")})`),
);
