/** Sorts the errors in a server's log by their words, so that `unknown-error` reports only those that matter. */

import { failurePatterns } from "../../logs/patterns/failures.ts";
import type { LastError } from "../evidence/server-log/last-errors.ts";
import { classifyDiskError } from "../parse/java-errors.ts";

/** Whether the error may be a fault of this server, and no other rule reads it. */
export function isUnknown({ errorLine: { text }, reason, isFromZooKeeper }: LastError): boolean {
  if (!isFromZooKeeper) return false;
  if (classifyDiskError(reason ?? "")) return true;
  if (unrelatedErrors.test(text) || harmlessErrors.test(text) || closingExceptions.test(reason ?? "")) return false;
  return !failurePatterns.some((pattern) => pattern.parse(text, "") !== undefined);
}

export function isHarmlessWhileServing({ errorLine }: LastError): boolean {
  return harmlessWhileServing.some((pattern) => pattern.test(errorLine.text));
}

export function isRequestError({ errorLine }: LastError): boolean {
  return requestErrors.test(errorLine.text);
}

export function lastsUntilRestart({ errorLine }: LastError): boolean {
  return lastingErrors.some((prefix) => errorLine.text.startsWith(prefix));
}

/** Errors about one client, a shutdown, or a leader that is gone. */
const unrelatedErrors =
  /\b(?:clients?(?! port| certificate)|sessions?|session 0x|handshake|selection key|command|purging|[Ii]nterrupted|socket)\b|^Unexpected [Ee]xception:? ?$|^Failed connect to \//;

const harmlessErrors =
  /^Missing (?:node|stat|count|quota|limit)|^Failed to set parent cversion|^(?:Error|Exception) while closing|^Error closing|^Dumping request|^not all the |^Unhandled scenario for peer|only one server specified/;

/** A server that serves clients has recovered from these. */
const harmlessWhileServing: readonly RegExp[] = [
  /^Exception while (?:sending packets|connecting to quorum learner|submitting quorum connection)|^No queue of incoming messages/,
  /^Unable to (?:access socket|insert )|^Failed to send last message|^BufferUnderflowException|^(?:Got a short|Read only \d+ bytes)/,
  /^(?:connectToLeader|initLimit) exceeded|^Failed connect to |^Unexpected (?:exception causing shutdown|interruption)|^Next packet was supposed|^LearnerHandler is too far behind/,
  /^Committed request not found|^Received an UPTODATE|^Attempting to start sending thread|^Oracle is not set|^Somehow session/,
  /^Error (?:sending data|serializing|cancelling)|^IO exception while sending|^IOException : |^FIXMSG|^channelRead\(\)/,
  /^Unexpected (?:null set for )?remote address|^Unexpected exception during unregister|^Problems while registering|dispose\(\) failed/,
];

/** Errors that only affect the client that sent the request. */
const requestErrors =
  /^(?:Failed|Unable) to process|^Uncaught exception in authWriteRequest|^Invalid OpCode|^Missing AuthenticationProvider/;

const closingExceptions =
  /RejectedExecution|CancelledKey|ClosedChannel|AsynchronousClose|Interrupted|Socket closed|Broken pipe|Connection reset/;

// Errors that leave a server damaged until it is restarted. They come from SecretUtils, X509Util, ZKConfig,
// MetricsProviderBootstrap, NIOServerCnxnFactory, NettyServerCnxnFactory, ZooKeeperServer, FileTxnSnapLog,
// CommitProcessor, SaslServerCallbackHandler, SecurityUtils and ServiceUtils.
const lastingErrors: readonly string[] = [
  "Exception occurred when reading secret from file",
  "Error parsing config property",
  "Error while configuration from",
  "Cannot boot MetricsProvider",
  "Selector failed to open",
  "Error reconfiguring client port",
  "X509 Auth provider not found",
  "Auth provider not found",
  "Error updating DB",
  "Unable to truncate Txn log",
  "Unexpected exception causing CommitProcessor to exit",
  "Exception thrown by downstream processor",
  "Failed to set name based on Kerberos",
  "server principal name/hostname determination error",
  "Fatal error, JVM should exit with code",
];
