/** Processes: how they end, and what they run without. */
export type ProcessFinding =
  /**
   * It ended by itself: `said` is the last error of the process, `reason` what caused it in the end, both null where the
   * log has no word of it, as is the exit `code`.
   */
  | {
      readonly kind: "ended";
      readonly code: number | null;
      readonly said: string | null;
      readonly reason: string | null;
      /** Whether it was one of its threads, without which the process may go on. */
      readonly thread: boolean;
      readonly flaw: ExitCause | null;
    }
  /**
   * An error that no rule knows; `reason`: the innermost exception below it. `serves`: present where the server had a leader, or
   * led, and went on; else it is the last error of a log that shows nobody to serve.
   */
  | {
      readonly kind: "unknown-error";
      readonly said: string;
      readonly reason: string | null;
      readonly serves?: true;
    }
  /** `about`: the file or user that it names, else ""; `reason`: the exception below it, where there is one. */
  | { readonly kind: "mishap"; readonly what: RecoverableError; readonly about: string; readonly reason: string | null }
  /** `reason`: what the JVM ran out of, in its words ("Java heap space"). */
  | { readonly kind: "out-of-memory"; readonly reason: string }
  /** A key store or trust store that cannot be used. */
  | { readonly kind: "key-store"; readonly reason: string }
  /** It starts again and again, and no error goes before: `starts` of them within that time, in ms. */
  | {
      readonly kind: "stopped-outside";
      readonly starts: number;
      readonly withinMs: number;
      /** Whether each time it led. */
      readonly led: boolean;
      /** Whether leaderServes=no, so that a leader answers as if it were ill. */
      readonly mute: boolean;
    }
  /** Somebody else ended it, as the system says; `restarts`: how often it was started again, null where that is not said. */
  | {
      readonly kind: "killed";
      readonly by: Killer;
      readonly restarts: number | null;
      readonly code: ExitCode | null;
      /** As systemd calls its service, where that is who says it. */
      readonly unit?: string;
      /** The first that a list of pods shows, as kubectl takes it: `zk-1 -n kafka`. */
      readonly pod: string | null;
      /** Its ensemble, by that list; null where it shows no other server, or logs show who serves. */
      readonly ensemble: PodEnsemble | null;
    }
  /** Somebody killed it at a terminal, where its process, or the one that held that port, was it; null where that is not shown. */
  | { readonly kind: "killed-by-hand"; readonly pid: string | null; readonly port: number | null }
  /** Another program, whose output stands beside that of ZooKeeper, ended for a reason of its own. */
  | { readonly kind: "neighbour"; readonly name: string; readonly reason: string }
  /** A command that was to start it started nothing; `call`: how that script does. */
  | { readonly kind: "not-started"; readonly why: FailedStartCause; readonly script: string; readonly call: string }
  /** A rolling update ended a server `age` seconds after it had started another one; both by the names of their pods. */
  | { readonly kind: "hasty-update"; readonly started: string; readonly ended: string; readonly age: number }
  /** It runs by itself, without an ensemble; `meant`: though something shows that it is to be of one; `hosts`: those of whom only the host is known. */
  | {
      readonly kind: "stand-alone";
      readonly meant: boolean;
      readonly hosts: readonly string[];
      /**
       * Present where server lines are given that it has not read: in another `file` than the one that it reads, written there
       * later, or set for a container whose image keeps the file that it has.
       */
      readonly unread?: {
        readonly read: string;
        readonly file: string;
        readonly why: "elsewhere" | "later" | "kept";
      };
      /** The servers that a client is to call, where nothing else tells of others. */
      readonly listed?: readonly string[];
      /** Variables by which the image of its container is told of the ensemble; `id` is "" where it has none. */
      readonly image?: { readonly id: string; readonly list: string };
    }
  /** Its database is empty, which `db.autocreate=false` forbids: it may not vote. */
  | { readonly kind: "no-database" }
  | { readonly kind: "no-client-port" }
  /** Its process may not open more files or connections. */
  | { readonly kind: "open-files" }
  /** The dynamic file that zoo.cfg names has nothing in it. */
  | { readonly kind: "empty-dynamic"; readonly file: string };

/**
 * `memory`: it used more than it may; `probe`: it did not answer a liveness probe; `signal`: SIGKILL, of whomever; `pending`: it
 * never ran, as no node takes its pod; nor did it for want of its `image`, of a `volume`, or of what its `setup` names, such as a
 * ConfigMap; or it is `forbidden`, by a quota or policy.
 * `evicted`: its node had too little left; `node`: that does not answer; `unit`: systemd cannot run what its unit names;
 * `stopped`: in order, by a person or a program, and not started again. `crashed`: the JVM itself, `emulated` where its image is
 * for another CPU than its machine has; `uncalled`: its command is not there, or cannot be run.
 */
export type Killer =
  | ("memory" | "probe" | "signal" | "itself" | "evicted" | "node" | "stopped" | "crashed" | "emulated" | "uncalled")
  | NotStartedCause;

/** Why a container was never started. */
export type NotStartedCause = "pending" | "forbidden" | "image" | "volume" | "setup" | "unit";

/** With which codes ZooKeeper ends for a reason that each of them names (ExitCode, from 3.5). */
export const exitCodes = [2, 3, 4, 10, 12, 13, 14] as const;

export type ExitCode = (typeof exitCodes)[number];

/**
 * What is at fault where a process ends, as far as there is a cure for it: classes of several versions, or an old Java; what it
 * has next is not what the leader commits (`out-of-step`); or the program itself (`bug`).
 */
export type ExitCause = "jars" | "old-java" | "out-of-step" | "bug";

/**
 * What errors are a sign of after which a server goes on, by the signatures of these.
 *
 * - `members-unwritten`: it cannot write its list of members; `members-stale`: others have an older one than it
 * - `epoch-unwritten`: it cannot write its epoch
 * - `log-damaged`, `snapshot-damaged`: one of its files ends too soon
 * - `init-short`: followers came, and were not synchronised in time; `syncs-limited`: too many come at once
 * - `unpurged`: old files are not removed; `user-unknown`: somebody authenticates as nobody whom it knows
 * - `settings-lost`: a shell could not read a file with settings, and it runs without them
 * - `no-login`: clients want to authenticate by SASL, for which it has no login of its own
 * - `keys-unread`: it cannot read its keys for TLS, as after they were changed; `keys-unwatched`: it does not see such changes
 * - `login-ended`: it does not renew its ticket of Kerberos
 * - `learner-strange`: who connects to its quorum port is no follower of its release
 * - `auth-unloaded`: a class by which clients authenticate is not there; `auth-refused`: some fail to, by a scheme
 * - `ensemble-strange`: clients want another ensemble
 * - `log-uncut`: what the leader discards stays on its disk; `log-short`: its logs end before its snapshot does
 * - `proposal-missed`: it has not got a transaction that the leader commits
 * - `snapshots-skipped`: its disk is too slow for them; `quota-exceeded`: clients write more than somebody allowed
 * - `answer-misread`: its release answers old clients so that some lose the thread
 * - `vote-unread`: it cannot read what another server sends in elections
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

/** The pods of one ensemble, by a list that shows more than one. */
export interface PodEnsemble {
  /** "" where nothing says. */
  readonly namespace: string;
  readonly ready: number;
  readonly of: number;
}

/**
 * Why a command started nothing. `usage`: its script only said how it is called; `path`: Windows cannot run what the script
 * calls; `unknown`: nor the script itself.
 */
export type FailedStartCause = "usage" | "path" | "unknown";

/** Programs that start a server, and watch it. */
export type Supervisor = "Exhibitor" | "Supervisor" | "Monit";

/**
 * What such a program logs of so many `servers`. `nameless`: the `list` of those that it manages has a host without its name;
 * `together`: it stopped too many at once, so that nobody served `from` then `to` then; `down`: they do not serve in the end.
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
