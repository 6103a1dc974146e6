import type { Scaled } from "../../../deployment/compose.ts";
import type { Setup } from "../../../deployment/images.ts";
import type { QuorumState } from "./quorum-state.ts";

/** Starting. */
export type StartupFinding =
  /** `ids`: all whose ids are not there; `id` is the first. `setup`: of containers, by which variables they get these; `dynamic`: reconfigurations change the list. */
  | {
      readonly kind: "not-in-list";
      readonly id: number;
      readonly ids: readonly number[];
      readonly listed: readonly number[];
      readonly setup?: Setup;
      readonly dynamic?: true;
      /** A change of members was refused, by which they may have been meant to join. */
      readonly refused?: true;
      /** Of pods whose script writes myid: the set, how many it has, the id of the first, and that of its server line. */
      readonly pods?: {
        readonly set: string;
        readonly count: number;
        readonly from: number;
        readonly wanted: number;
      };
      /** It was a member before, by an older list or its own log. */
      readonly removed?: true;
    }
  /** `how`: two logs, two myid files, or another server that calls itself so. */
  | {
      readonly kind: "duplicate-sid";
      readonly how: "logs" | "files" | "connection";
      readonly files: readonly string[];
      /** Ids that no myid file has, where there should be one of each. */
      readonly free: readonly number[];
      readonly setup?: Setup;
      /** Present where they are several of one description, which gives all the same id. */
      readonly scaled?: Scaled;
    }
  /** A StatefulSet with `count` pods, where the servers that are listed need `wanted`. */
  | {
      readonly kind: "scaled-down";
      readonly set: string;
      readonly namespace: string;
      readonly count: number;
      readonly wanted: number;
      readonly missing: readonly number[];
      readonly standing: QuorumState;
    }
  /** Hosts that have the ids of others, each with the one that its server line wants. */
  | {
      readonly kind: "ids-moved";
      readonly hosts: readonly { readonly host: string; readonly id: number; readonly wanted: number }[];
    }
  /** It calls `peers` at each other's addresses, by where these listen. */
  | { readonly kind: "addresses-exchanged"; readonly peers: readonly number[] }
  /**
   * Its myid file has the id `file`, and it runs with another one: `changed`: since it started; `elsewhere`: before that, so that it
   * reads another file. `host` is "" where nothing tells.
   */
  | {
      readonly kind: "id-not-read";
      readonly host: string;
      readonly file: number;
      readonly how: "changed" | "elsewhere" | "unknown";
    }
  /** `cut`: the backslashes of its dataDir are missing, which Java reads as escapes; `swept`: it is where the system cleans up. */
  /** `variable`: by which its container gets the id, and writes it into the data folder of its image. */
  | { readonly kind: "myid-missing"; readonly cut: boolean; readonly swept?: true; readonly variable?: string }
  /** `field`: of its pod, which a manifest has for the variable. */
  | { readonly kind: "myid-not-number"; readonly found: string; readonly variable?: string; readonly field?: string }
  | { readonly kind: "invalid-config"; readonly reason: string; readonly problem: SettingProblem }
  /**
   * `program`: who has the process id that it takes for its own; `unfit`: the image of its container, and where ZooKeeper is sought
   * there in vain, "" where either is not shown.
   */
  | {
      readonly kind: "aborted";
      readonly reason: string;
      readonly problem: AbortProblem;
      readonly program?: string;
      readonly unfit?: { readonly image: string; readonly path: string };
    }
  | {
      readonly kind: "cannot-bind";
      readonly port: "election" | "quorum" | "admin" | "metrics" | "client";
      readonly address: string;
      readonly inUse: boolean;
      /** `denied`: its user may not have that port; `family`: its JVM speaks IPv4 alone, or its host does; `unresolved`: its host name did not resolve when the server started, which keeps that for good. */
      readonly why: "in-use" | "foreign" | "unresolved" | "denied" | "family" | "other";
      /** Present where the log of each is called after another server: it has the id of one, and its address with that. */
      readonly swapped?: true;
      /** Present where that server serves: it was started a second time. */
      readonly serves?: true;
      /** Present where it may have the id of another, since this variable of its container is not set. */
      readonly unset?: string;
      /** Present where all are containers of one file: their names, and the variables for the list and the ids. */
      readonly services?: { readonly names: readonly string[]; readonly list: string; readonly id: string };
      /** Present where containers on several hosts have the addresses of these: the variable for the list. */
      readonly apart?: { readonly list: string };
      /** The process that has it, by name and id, where a list of those that listen shows it. */
      readonly holder?: string;
      /** The log of a server without server lines that runs there, and has it. */
      readonly loner?: string;
    }
  | {
      readonly kind: "database";
      readonly problem: DatabaseProblem;
      readonly reason: string;
      /** Who leads the others when the logs end: its data can be copied. */
      readonly leader?: number;
      /** Present where it runs stand-alone: nobody has a copy of its data. */
      readonly alone?: true;
      /** Transaction logs that have 0 bytes, by their names. */
      readonly empty?: readonly string[];
    };

/**
 * - `sources`: a package without the program; `old-java`, `no-java`; `jars`: of another version, or missing
 * - `cgroups`: its Java does not understand those of the machine; `option`: one of the JVM that it does not know
 * - `agent`: one that was to be loaded; `agent-port`: one that JMX or an agent cannot have
 * - `cpu`: an image for another; `shell`: one that is not bash; `script`: with line ends of Windows, or not there
 * - `ordinal`: the name of its pod has no number; `own-name`: that of its host does not resolve
 * - `variable`: one of its container, without which its start script does not go on
 * - `program`: one that its start script calls, and that is not there; `netty`: TLS for clients, which only Netty can
 * - `missing`: a folder that a script wants; `quotes`: a path with brackets, which a script of Windows does not take
 * - `running`: it seems to run already; `output`: why, its output tells; `supervisor`: systemd gave it up
 * - `name-taken`: a container has its name; `daemon`: Docker says why it cannot start one
 * - `arguments`: it got more than the path of its configuration, and takes that for a port
 * - `large-id`: its id leaves no room for the kinds of nodes that are switched on
 * - `authority`: of the certificates that its operator gives it none has signed its own
 */
export type AbortProblem =
  | (
      | "sources"
      | "old-java"
      | "no-java"
      | "jars"
      | "jaas"
      | "kdc"
      | "cgroups"
      | "option"
      | "agent"
      | "agent-port"
      | "cpu"
    )
  | (
      | "shell"
      | "script"
      | "ordinal"
      | "running"
      | "missing"
      | "program"
      | "netty"
      | "variable"
      | "quotes"
      | "output"
      | "daemon"
      | "name-taken"
      | "supervisor"
      | "own-name"
      | "authority"
      | "large-id"
      | "arguments"
      | "other"
    );

/**
 * - `client-port`: one at the end of a server line, before 3.5; `addresses`: several of one server, where that is off
 * - `port`: what stands there is no number, though the exception calls it an unresolved address (QuorumPeer.QuorumServer)
 * - `number`: nor is it in another line, or in a server line before 3.5: the exception has the value, and not whose it is
 * - `no-file`: zoo.cfg itself is missing; `folder`: a folder has its name; `unreadable`: its user may not read it
 * - `template`: nobody filled it in; `service-link`: what Kubernetes says of a service stands for a port
 * - `line`: a server line is none that it understands
 * - `class`: one that it names is not there
 * - `dynamic`: server lines beside dynamicConfigFile
 * - `voters`: all of its servers are observers, or all but one
 * - `nobody`: it has no server lines, or none that votes, and may not run alone
 */
export type SettingProblem =
  | (
      | "client-port"
      | "port"
      | "number"
      | "line"
      | "no-file"
      | "template"
      | "addresses"
      | "class"
      | "folder"
      | "unreadable"
    )
  | ("service-link" | "voters" | "nobody" | "dynamic" | "other");

/** What of the data does not fit: the epoch files or the snapshots. */
export type DatabaseProblem =
  /** `epoch-large`: it starts, and the next epoch would have no room in a zxid. */
  | "epoch-large"
  | ("current-epoch" | "accepted-epoch" | "no-snapshot" | "cut-short" | "too-long" | "newer")
  /** Transaction logs in dataDir, or snapshots in dataLogDir. */
  | ("mixed-up" | "other")
  /** A damaged transaction log or snapshot, an epoch file without a number, a log that does not fit the snapshot. */
  | ("log" | "snapshot" | "epoch-file" | "inconsistent")
  /** The log cannot be cut back to what the leader has; transactions are missing in it. */
  | ("uncut" | "gap");
