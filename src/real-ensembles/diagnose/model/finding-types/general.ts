export type GeneralDetail =
  | HarmlessFinding
  /**
   * An error that no rule recognizes. `reason` is its innermost exception. `serves` is present if the server kept
   * leading or following after the error.
   */
  | {
      readonly kind: "unknown-error";
      readonly said: string;
      readonly reason: string | null;
      readonly serves?: true;
      /** Present if the exception repeats in the threads that elect a leader and synchronize with it. */
      readonly repeats?: true;
    }
  /**
   * An error after which the server keeps running. `about` is the file or user that the error names, or "". `reason` is
   * the logged Java exception, if any.
   */
  | { readonly kind: "mishap"; readonly what: RecoverableError; readonly about: string; readonly reason: string | null }
  /** The servers' logs do not overlap in time. `spans` has the start and end time of each server's last log. */
  | {
      readonly kind: "other-times";
      readonly spans: readonly { readonly sid: number; readonly from: string; readonly to: string }[];
    }
  /** Logs that duplicate other logs, and were ignored. */
  | { readonly kind: "log-copy"; readonly files: readonly { readonly file: string; readonly of: string }[] };

interface HarmlessFinding {
  readonly kind: "harmless";
  readonly what: Harmless;
}

/**
 * The kinds of log message that look like errors, but need no action:
 * - `hang-up`: a client disconnected
 * - `refusal`: a client's request was denied
 * - `expiry`: the session of a disconnected client expired
 * - `command`: a connection closed without a session, which is normal after a command such as `ruok`
 * - `early`: a server could not connect to a peer that had not started yet
 * - `admin`: the AdminServer (HTTP commands) did not start, which affects neither elections nor clients
 */
export type Harmless = "hang-up" | "refusal" | "expiry" | "command" | "early" | "admin";

/**
 * The errors that a server survives:
 *
 * - `members-unwritten`: the server cannot write its member list
 * - `members-stale`: other servers have an older member list
 * - `epoch-unwritten`: the server cannot write its epoch
 * - `log-damaged`: a transaction log ends too early
 * - `snapshot-damaged`: a snapshot ends too early
 * - `init-short`: followers did not synchronize in time
 * - `syncs-limited`: too many followers synchronize at once
 * - `unpurged`: old files are not purged
 * - `user-unknown`: a client authenticates as an unknown user
 * - `settings-lost`: a shell could not read a settings file, so the server runs without those settings
 * - `no-login`: clients try SASL, but the server has no SASL login
 * - `keys-unread`: the server cannot reload its TLS keys
 * - `keys-unwatched`: the server cannot watch its TLS keys for changes
 * - `login-ended`: the server no longer renews its Kerberos ticket
 * - `learner-strange`: a connection to the quorum port is not from a compatible follower
 * - `auth-unloaded`: an authentication provider class is missing
 * - `auth-refused`: clients fail to authenticate
 * - `ensemble-strange`: clients ask for another ensemble
 * - `log-uncut`: the server cannot truncate its transaction log
 * - `log-short`: the transaction logs end before the snapshot
 * - `proposal-missed`: the server missed a transaction that the leader commits
 * - `snapshots-skipped`: the disk is too slow for snapshots
 * - `quota-exceeded`: clients exceed a quota
 * - `answer-misread`: old clients misread the responses of this release
 * - `vote-unread`: the server cannot parse another server's election messages
 */
export const recoverableErrorNames = [
  ...(["members-unwritten", "members-stale", "epoch-unwritten", "log-damaged", "snapshot-damaged"] as const),
  ...([
    "init-short",
    "syncs-limited",
    "unpurged",
    "user-unknown",
    "no-login",
    "settings-lost",
    "learner-strange",
  ] as const),
  ...(["keys-unread", "keys-unwatched", "login-ended"] as const),
  ...(["auth-unloaded", "auth-refused", "ensemble-strange", "log-uncut", "log-short", "proposal-missed"] as const),
  ...(["snapshots-skipped", "quota-exceeded", "vote-unread", "answer-misread"] as const),
];

export type RecoverableError = (typeof recoverableErrorNames)[number];
