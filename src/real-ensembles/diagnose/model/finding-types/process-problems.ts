export type ProcessFinding =
  /**
   * A server exited by itself. `said` is its last error, `reason` is the root cause, and `code` is the exit code. Each
   * is null if not logged.
   */
  | {
      readonly kind: "ended";
      readonly code: number | null;
      readonly said: string | null;
      readonly reason: string | null;
      /** Whether only a thread died, in which case the process may still be running. */
      readonly thread: boolean;
      readonly flaw: ExitCause | null;
    }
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
  /** The JVM ran out of memory. `reason` is its message, such as "Java heap space". */
  | {
      readonly kind: "out-of-memory";
      readonly reason: string;
      /** The environment variable that sets the heap size, if the server's Docker image defines one. */
      readonly heapVariable?: string;
    }
  /** A key store or trust store that cannot be used. */
  | { readonly kind: "key-store"; readonly reason: string }
  /** Servers restart repeatedly without logging an error. Together, they started `starts` times within `withinMs`. */
  | {
      readonly kind: "stopped-outside";
      readonly starts: number;
      readonly withinMs: number;
      /** Whether the repeatedly restarted server was the leader just before most of its restarts. */
      readonly led: boolean;
      /**
       * Whether leaderServes=no is set. The leader then answers `srvr` with "not serving", so a health check may
       * restart it.
       */
      readonly mute: boolean;
    }
  /**
   * Kubernetes, Docker, systemd or the kernel reports that the server was stopped or never started. `restarts` is the
   * restart count, or null if unknown.
   */
  | {
      readonly kind: "killed";
      readonly by: Killer;
      readonly restarts: number | null;
      readonly code: ExitCode | null;
      /** The systemd unit, if systemd reported the problem. */
      readonly unit?: string;
      /** The first affected Kubernetes pod, written as arguments for kubectl: `zk-1 -n kafka`. Null if unknown. */
      readonly pod: string | null;
      /**
       * How many of the ensemble's pods are ready. Null if the input lists only one pod. Also null if the logs show a
       * working leader, because the pod list may then be from a different time.
       */
      readonly ensemble: PodEnsemble | null;
    }
  /**
   * A user killed the server from a terminal. The command named either the process id (`pid`) or a `port` of the
   * server.
   */
  | { readonly kind: "killed-by-hand"; readonly pid: string | null; readonly port: number | null }
  /** Another program exited for a reason unrelated to ZooKeeper. The input mixes its output with ZooKeeper's. */
  | { readonly kind: "neighbour"; readonly name: string; readonly reason: string }
  /** A command that was meant to start a server failed. `call` is the correct way to call the script. */
  | { readonly kind: "not-started"; readonly why: FailedStartCause; readonly script: string; readonly call: string }
  /**
   * A Kubernetes rolling update stopped a pod too soon after it had restarted the previous pod.
   * - `ended`: the name of the stopped pod
   * - `started`: the name of the previous pod
   * - `age`: the age of the previous pod when it became ready, in seconds
   */
  | { readonly kind: "hasty-update"; readonly started: string; readonly ended: string; readonly age: number }
  /**
   * One or more servers run standalone.
   * - `meant`: true if the input suggests that they should be in an ensemble
   * - `hosts`: the host names of the standalone servers whose id is unknown
   */
  | {
      readonly kind: "stand-alone";
      readonly meant: boolean;
      readonly hosts: readonly string[];
      /**
       * Present if the input has `server.N` lines, but the server did not read them and so runs standalone. `why` gives
       * the reason:
       * - `elsewhere`: the lines are in one file (`file`), but the server loaded another (`read`)
       * - `later`: the lines were added after the server started
       * - `kept`: the Docker image found an existing configuration file, and so ignored the container's server list
       */
      readonly unread?: {
        readonly read: string;
        readonly file: string;
        readonly why: "elsewhere" | "later" | "kept";
      };
      /**
       * The servers in a client's connect string. Present if the string lists several servers, which suggests that the
       * user wanted an ensemble. Absent if logs, myid files or a server list already show this intention.
       */
      readonly listed?: readonly string[];
      /**
       * The environment variables that set the server id and the server list in this Docker image. `id` is "" if there
       * is no such variable.
       */
      readonly image?: { readonly id: string; readonly list: string };
    }
  /** A server cannot vote, because its database is empty and `db.autocreate=false` is set. */
  | { readonly kind: "no-database" }
  | { readonly kind: "no-client-port" }
  /** The process has reached its limit of open files and connections. */
  | { readonly kind: "open-files" }
  /** The dynamic configuration file that zoo.cfg names is empty. */
  | { readonly kind: "empty-dynamic"; readonly file: string };

/**
 * Why a server is not running:
 * - `memory`: it exceeded its memory limit
 * - `probe`: it failed a liveness probe
 * - `signal`: it received SIGKILL
 * - `itself`: it exited by itself
 * - `stopped`: it was shut down cleanly, and not started again
 * - `evicted`: its node ran out of resources
 * - `node`: its node does not respond
 * - `crashed`: the JVM crashed
 * - `emulated`: its image was built for another CPU, which can crash the JVM
 * - `uncalled`: its command is missing or cannot be run
 * - `pending`: no node accepts its pod
 * - `forbidden`: a quota or policy forbids its pod
 * - `image`, `volume`, `setup`: its image, a volume, or a resource such as a ConfigMap is not available
 * - `unit`: systemd cannot run the command in its unit
 */
export type Killer =
  | ("memory" | "probe" | "signal" | "itself" | "evicted" | "node" | "stopped" | "crashed" | "emulated" | "uncalled")
  | NotStartedCause;

/** Why a server was never started. */
export type NotStartedCause = "pending" | "forbidden" | "image" | "volume" | "setup" | "unit";

/** The exit codes of ZooKeeper that identify a reason (ExitCode, from 3.5). */
export const exitCodes = [2, 3, 4, 10, 12, 13, 14] as const;

export type ExitCode = (typeof exitCodes)[number];

/**
 * Causes of an exit that have a specific fix:
 * - `jars`: the classes are from several versions
 * - `old-java`: Java is too old
 * - `out-of-step`: a commit does not match the next pending transaction
 * - `bug`: ZooKeeper has a bug
 */
export type ExitCause = "jars" | "old-java" | "out-of-step" | "bug";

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

/** The number of ready pods (`ready`) and of all pods (`of`) in an ensemble. */
export interface PodEnsemble {
  /** The Kubernetes namespace, or "" if unknown. */
  readonly namespace: string;
  readonly ready: number;
  readonly of: number;
}

/**
 * Why a start command failed:
 * - `usage`: the script only printed its usage message
 * - `path`: Windows cannot run the program that the script calls
 * - `unknown`: the shell cannot find the script
 */
export type FailedStartCause = "usage" | "path" | "unknown";

/** Programs that start and monitor a server. */
export type Supervisor = "Exhibitor" | "Supervisor" | "Monit";

/**
 * A problem in the log of a program that starts and monitors ZooKeeper: Exhibitor, Supervisor or Monit. `servers` is
 * the number of affected servers. `problem` is one of:
 * - `nameless`: the server list (`list`) has only names that other hosts cannot use, such as "localhost"
 * - `together`: too many servers were stopped at once. The outage lasted from `from` to `to`.
 * - `down`: the servers are not serving when the log ends
 */
export interface SupervisedFinding {
  readonly kind: "supervised";
  readonly by: Supervisor;
  readonly problem: "nameless" | "together" | "down";
  readonly servers: number;
  readonly list: string;
  readonly from: string;
  readonly to: string;
}
