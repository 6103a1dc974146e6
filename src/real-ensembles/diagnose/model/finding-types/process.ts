import type { StopReason } from "../../../../core/formats/containers/placement.ts";
import type { QuorumState } from "../quorum-state.ts";

export type ProcessDetail =
  /**
   * A server stopped or never ran, while the other servers keep running. `since` is when the server disappeared, or
   * null if it never appears in the logs.
   */
  | {
      readonly kind: "server-down";
      readonly since: string | null;
      /**
       * The time of the last failed connection to the stopped server. Set only if the server may be running again, and
       * null otherwise.
       *
       * Peers that log at level WARN write nothing when a server comes back. The only sign is that their connection
       * errors stop well before the logs end.
       */
      readonly until: string | null;
      readonly standing: QuorumState;
    }
  /**
   * systemd or Supervisor wrongly treats the server as stopped. It runs `zkServer.sh start`, which puts the server in
   * the background and then exits.
   */
  | { readonly kind: "unit-returns"; readonly by: "systemd" | "supervisor" }
  /** The host's process list has no ZooKeeper server. With `containers`, server lines lead to containers that do not run. */
  | {
      readonly kind: "not-running";
      readonly hosts: readonly string[];
      readonly containers?: { readonly names: readonly string[]; readonly why: StopReason };
    }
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
      /** Present if the thread died each time as its server lost the leader. */
      readonly lostLeader?: true;
      readonly flaw: ExitCause | null;
    }
  /** The JVM ran out of memory. `reason` is its message, such as "Java heap space". */
  | {
      readonly kind: "out-of-memory";
      readonly reason: string;
      /** The environment variable that sets the heap size, if the server's Docker image defines one. */
      readonly heapVariable?: string;
    }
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
      /** The affected pods. Present if the pod list has several sets of servers, so that an id may mean several pods. */
      readonly pods?: readonly { readonly sid: number; readonly name: string }[];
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
  /** The process has reached its limit of open files and connections. */
  | { readonly kind: "open-files" }
  | SupervisedFinding
  /** The JVM or its host paused. */
  | { readonly kind: "paused"; readonly longestMs: number };

/**
 * A problem in the log of a program that starts and monitors ZooKeeper: Exhibitor, Supervisor or Monit. `servers` is
 * the number of affected servers. `problem` is one of:
 * - `nameless`: the server list (`list`) has only names that other hosts cannot use, such as "localhost"
 * - `together`: too many servers were stopped at once. The outage lasted from `from` to `to`.
 * - `down`: the servers are not serving when the log ends
 */
interface SupervisedFinding {
  readonly kind: "supervised";
  readonly by: Supervisor;
  readonly problem: "nameless" | "together" | "down";
  readonly servers: number;
  readonly list: string;
  readonly from: string;
  readonly to: string;
}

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

/** The number of ready pods (`ready`) and of all pods (`of`) in an ensemble. */
export interface PodEnsemble {
  /** The Kubernetes namespace, or "" if unknown. */
  readonly namespace: string;
  readonly ready: number;
  readonly of: number;
  /**
   * The votes of the ready pods, and how many more of them may fail, whichever they are. Absent if the servers do not all
   * count alike, and the input does not show which pod is which server.
   */
  readonly standing?: Pick<QuorumState, "support" | "mayFail">;
}

/** Programs that start and monitor a server. */
export type Supervisor = "Exhibitor" | "Supervisor" | "Monit";
