import type { Scaled } from "../../../../core/formats/containers/compose-servers.ts";
import type { Setup } from "../../../../core/formats/containers/images.ts";
import type { QuorumState } from "./connection-problems.ts";

/** Findings about server ids and startup. */
export type StartupFinding =
  /**
   * The ids of some servers are not in the server list.
   * - `ids`: those ids; `id` is the first of them
   * - `setup`: the environment variables that set the ids in containers
   * - `dynamic`: present if the server list is changed by reconfiguration
   */
  | {
      readonly kind: "not-in-list";
      readonly id: number;
      readonly ids: readonly number[];
      readonly listed: readonly number[];
      /** Present if the server has since been started with another id. The list has the new id. */
      readonly correctedTo?: readonly number[];
      readonly setup?: Setup;
      readonly dynamic?: true;
      /** Present if ZooKeeper refused a `reconfig` request. That may be why the server list lacks some servers. */
      readonly refused?: true;
      /**
       * Present if pods of a Kubernetes workload get ids that are not in the server list. Either a start script
       * numbers the pods wrongly, or there are too many pods.
       * - `set`: the name of the StatefulSet or Deployment
       * - `count`: its number of pods
       * - `from`: the id that the start script gives to pod 0
       * - `wanted`: the id that the server list expects for pod 0
       * - `lines`: the number of its pods that have a server line; present if there are too many pods
       *
       * If the start script is not recognized, `from` equals `wanted`, and `ids` are the next unused ids.
       */
      readonly pods?: {
        readonly set: string;
        readonly count: number;
        readonly from: number;
        readonly wanted: number;
        readonly lines?: number;
      };
      /**
       * Present if the server was removed from the ensemble: an older server list, or its own log, shows that it was a
       * member.
       */
      readonly removed?: true;
    }
  /**
   * Several servers have the same id. `how` says how this was detected: from two logs, from two myid files, or from a
   * connection between servers with the same id.
   */
  | {
      readonly kind: "duplicate-sid";
      readonly how: "logs" | "files" | "connection";
      readonly files: readonly string[];
      /**
       * The server ids that no myid file uses. For example, three files with the ids 1, 1 and 3 give [2].
       *
       * Filled only if there are N myid files (at least three), and all their ids are between 1 and N. An id must also
       * be in every server list to appear here.
       */
      readonly free: readonly number[];
      /** Present if all servers but one have since been started with other ids. The list has the new ids. */
      readonly correctedTo?: readonly number[];
      readonly setup?: Setup;
      /**
       * The Compose service, Deployment or StatefulSet that causes a duplicate server id by giving all its replicas the
       * same id. Absent if the duplicate has another cause.
       */
      readonly scaled?: Scaled;
    }
  /** A Kubernetes StatefulSet has too few pods (`count`) for ZooKeeper's server list, which needs `wanted` pods. */
  | {
      readonly kind: "scaled-down";
      readonly set: string;
      readonly namespace: string;
      readonly count: number;
      readonly wanted: number;
      readonly missing: readonly number[];
      readonly standing: QuorumState;
      /** The pods' image. Present if nothing shows that it reads the server list. */
      readonly unknownImage?: string;
    }
  /**
   * The myid files of some hosts do not match the server list. Example: zoo.cfg has `server.2=zk2:…`, but the myid file
   * on zk2 contains 3. Then `id` is 3 and `wanted` is 2.
   */
  | {
      readonly kind: "ids-moved";
      readonly hosts: readonly { readonly host: string; readonly id: number; readonly wanted: number }[];
    }
  /** A server's configuration has the addresses of the servers in `peers` swapped. */
  | { readonly kind: "addresses-exchanged"; readonly peers: readonly number[] }
  /**
   * A server runs with a different id than its myid file contains.
   * - `file`: the id in the myid file
   * - `host`: the server's host, or "" if unknown
   * - `how`: `changed` if the file was edited after startup, `elsewhere` if the server read a different myid file, and
   *   otherwise `unknown`
   */
  | {
      readonly kind: "id-not-read";
      readonly host: string;
      readonly file: number;
      readonly how: "changed" | "elsewhere" | "unknown";
    }
  /**
   * A server cannot find its myid file. The other fields give possible reasons:
   * - `cut`: dataDir is a Windows path, and Java removed its backslashes when it read zoo.cfg
   * - `swept`: dataDir is in a temporary folder that the system cleans up
   * - `variable`: the Docker image has not written myid to dataDir. The value names the environment variable that sets
   *   the id.
   */
  | { readonly kind: "myid-missing"; readonly cut: boolean; readonly swept?: true; readonly variable?: string }
  /**
   * The myid file does not contain a number.
   * - `found`: the text in the file
   * - `variable`: the environment variable that the text comes from, if known
   * - `field`: the field of the Kubernetes pod that sets this variable, if known
   */
  | { readonly kind: "myid-not-number"; readonly found: string; readonly variable?: string; readonly field?: string }
  | { readonly kind: "invalid-config"; readonly reason: string; readonly problem: SettingProblem }
  /**
   * A server failed to start. Two optional fields give details:
   * - `program`: the name of an unrelated program that now has the process id in ZooKeeper's pid file
   * - `unfit`: present if the start script looks for ZooKeeper in a folder (`path`) where the Docker image (`image`)
   *   does not have it. An unknown path or image is "".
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
      /**
       * Why the server cannot listen:
       * - `foreign`: the address does not belong to this host
       * - `denied`: the user may not use the port
       * - `family`: the JVM or the host supports only IPv4
       * - `unresolved`: the host name did not resolve at startup, and the server does not retry
       */
      readonly why: "in-use" | "foreign" | "unresolved" | "denied" | "family" | "other";
      /** Present if the myid files seem to be swapped. For example, `zk1.log` was written by server 2. */
      readonly swapped?: true;
      /** Present if the server was started twice. The first process is still running and holds the port. */
      readonly serves?: true;
      /** Present with `serves` if the first process logs no state, as a standalone server does. It may have ended unseen. */
      readonly presumed?: true;
      /**
       * The environment variable that the user forgot to set to the container's server id. Without it, the container
       * uses the default id, and tries to listen on the address of the server with that id.
       */
      readonly unset?: string;
      /**
       * Present if a server tries to listen on an address that it does not have, and all servers are containers in one
       * Compose file.
       * - `names`: the containers
       * - `list`: the name of the environment variable for the server list
       * - `id`: the name of the environment variable for the server id
       */
      readonly services?: { readonly names: readonly string[]; readonly list: string; readonly id: string };
      /**
       * Present if the servers are containers on different hosts, and each wrongly tries to listen on its host's
       * address. `list` names the environment variable that holds the server list.
       */
      readonly apart?: { readonly list: string };
      /** The name and id of the process that holds the port, if a list of listening ports shows it. */
      readonly holder?: string;
      /** Present if a standalone ZooKeeper server already uses the port. The value is the name of its log file. */
      readonly loner?: string;
    }
  | {
      readonly kind: "database";
      readonly problem: DatabaseProblem;
      readonly reason: string;
      /** The id of the leader at the end of the logs, if the server does not serve. */
      readonly leader?: number;
      /** Present if the server is standalone, so that no other server has its data. */
      readonly alone?: true;
      /** The names of the transaction logs that have 0 bytes. */
      readonly empty?: readonly string[];
      /** Present if the empty file is the last transaction log. ZooKeeper 3.9.3 and later delete that file, and start. */
      readonly isLastLog?: true;
      /** Present if the problem exists only if the given folders are arranged as on the server. */
      readonly assumesLayout?: true;
    };

/**
 * Why a server failed to start:
 *
 * - `sources`: the source package was installed instead of the binary package
 * - `old-java`: Java is too old
 * - `no-java`: Java is missing
 * - `jars`: jars are missing or from another version
 * - `option`: the JVM rejects an option
 * - `jaas`: the JAAS login failed
 * - `kdc`: the Kerberos server does not respond
 * - `cgroups`: Java does not support the host's cgroups
 * - `cpu`: the image is for another CPU
 * - `agent`: a Java agent cannot be loaded
 * - `agent-port`: the port of JMX or an agent is in use
 * - `shell`: the shell is not bash
 * - `script`: the start script is missing or has Windows line endings
 * - `ordinal`: the pod name has no number
 * - `own-name`: the host's own name does not resolve
 * - `variable`: a required environment variable of the container is not set
 * - `program`: the start script calls a program that is missing
 * - `netty`: TLS for clients needs Netty
 * - `missing`: a folder is missing
 * - `quotes`: a Windows script cannot handle a path with parentheses
 * - `running`: the server seems to be running already
 * - `output`: the reason is in the console output
 * - `supervisor`: systemd gave up
 * - `name-taken`: the container name is in use
 * - `daemon`: Docker reports the reason
 * - `arguments`: the server got several arguments, so it reads the first one as a port
 * - `large-id`: the server id is too large for use with extendedTypesEnabled (TTL nodes)
 * - `authority`: the server's certificate is not signed by any of the operator's CA certificates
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
 * Why a server rejects its configuration:
 *
 * - `client-port`: a `server.N` line ends with a client port, which versions before 3.5 do not support
 * - `addresses`: a server has several addresses, but multiAddress is off
 * - `port`: a port is not a number. ZooKeeper misreports this as an unresolved address (QuorumPeer.QuorumServer).
 * - `number`: some other value is not a number. The exception shows the value, but not the setting.
 * - `no-file`: zoo.cfg is missing
 * - `folder`: zoo.cfg is a folder
 * - `unreadable`: the user may not read zoo.cfg
 * - `template`: a template variable was not substituted
 * - `service-link`: a Kubernetes Service variable replaced a port
 * - `line`: a `server.N` line is invalid
 * - `class`: a configured class is missing
 * - `dynamic`: there are both `server.N` lines and dynamicConfigFile
 * - `voters`: all servers, or all but one, are observers
 * - `nobody`: there is no voting server, and standalone mode is disabled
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

/** The kind of problem in a server's epoch files, snapshots or transaction logs. */
export type DatabaseProblem =
  /** The server starts, but its next epoch is too large to fit into a zxid. */
  | "epoch-large"
  | ("current-epoch" | "accepted-epoch" | "no-snapshot" | "cut-short" | "too-long" | "newer")
  /** `mixed-up` means that files are in the wrong folder: transaction logs in dataDir, or snapshots in dataLogDir. */
  | ("mixed-up" | "other")
  /**
   * A damaged transaction log, snapshot or epoch file. `inconsistent` means that the log does not match the snapshot.
   */
  | ("log" | "snapshot" | "epoch-file" | "inconsistent")
  /**
   * The transaction log cannot be truncated to match the leader's (`uncut`), or some transactions are missing from it
   * (`gap`).
   */
  | ("uncut" | "gap");
