import type { Pattern } from "../model/log-record-types.ts";
import { defineFailure } from "./define-log-pattern.ts";

// Errors that leave a server damaged until it is restarted, so `diagnose` reports them even if they are old. They come
// from SecretUtils, X509Util, ZKConfig, MetricsProviderBootstrap, NIOServerCnxnFactory, NettyServerCnxnFactory,
// ZooKeeperServer, FileTxnSnapLog, CommitProcessor, SaslServerCallbackHandler, SecurityUtils and ServiceUtils.
const messagePrefixes = [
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
  messagePrefixes,
  new RegExp(`^(?:${messagePrefixes.join("|")})`),
);
