import type { Scaled } from "../../../../core/formats/containers/compose-servers.ts";
import type { VariableProblem } from "../../../../core/formats/containers/entrypoint.ts";
import type { QuorumState } from "./connection-problems.ts";

/** Findings about zoo.cfg and container configurations. */
export type ConfigFinding =
  /**
   * One or more `server.N` lines in zoo.cfg are invalid.
   * - `key`, `value`: the first invalid line
   * - `keys`: the keys of all invalid lines, such as `server.1`
   */
  | {
      readonly kind: "bad-server-line";
      readonly key: string;
      readonly value: string;
      readonly keys: readonly string[];
      /** Whether the invalid `server.N` line has an IPv6 address without square brackets. */
      readonly bare: boolean;
      /** Present if the lines end with a secure client port, which ZooKeeper accepts from this release. */
      readonly needsRelease?: "3.10";
    }
  /**
   * The server misreads the names of the settings in `keys`, for example because of invisible characters. `read` is how
   * the server reads the first name.
   */
  | { readonly kind: "misread-key"; readonly key: string; readonly keys: readonly string[]; readonly read: string }
  /**
   * Settings in zoo.cfg have invalid values, such as a number followed by a comment.
   * - `keys`: the names of all these settings
   * - `key`: the name of one of them, as an example
   * - `read`: the value of `key`, as ZooKeeper reads it
   */
  | {
      readonly kind: "misread-value";
      readonly key: string;
      readonly keys: readonly string[];
      readonly read: string;
      readonly want: "number" | "switch" | "path" | "text" | "port";
      /** True if the value is misread because a comment follows it on the same line. */
      readonly comment: boolean;
      /**
       * Present if the ZooKeeper version in use reads the setting's invalid value as false, instead of rejecting it.
       */
      readonly readAsFalse?: true;
      /** Present if `autopurge.purgeInterval` has a unit, which ZooKeeper accepts from this release. */
      readonly needsRelease?: "3.10";
    }
  /**
   * ZooKeeper rejects the zoo.cfg setting `key`, either alone or in combination with another setting. `problem` says
   * why. A field that is not needed to describe the problem is "".
   */
  | {
      readonly kind: "refused-setting";
      readonly problem: RefusedProblem;
      readonly key: string;
      readonly value: string;
      /**
       * A detail that depends on `problem`:
       * - `needs`: the name of the required setting
       * - `session-timeouts`: the value of maxSessionTimeout
       * - `client-address`: the client port or address in the `server.N` line
       * - any other problem: ""
       */
      readonly other: string;
    }
  /**
   * The servers have different values of tickTime. The servers in `sids` have the shortest tickTime, so they wait only
   * `timeoutMs` for a ping from the leader.
   */
  | { readonly kind: "ticks-differ"; readonly tickMs: number; readonly otherTickMs: number; readonly timeoutMs: number }
  /** The Docker image requires the environment variable `name`, but the variable is missing or invalid. */
  | {
      readonly kind: "bad-variable";
      readonly name: string;
      readonly problem: VariableProblem;
      /** The environment variable that sets the server id in this Docker image. */
      readonly id: string;
      readonly containers: readonly string[];
      /**
       * The server addresses that the user probably meant to put in the environment variable. Empty if they cannot be
       * determined.
       */
      readonly addresses: readonly string[];
    }
  /** The configuration file has Windows line endings, which zkServer.sh does not handle. */
  | { readonly kind: "line-ends" }
  /** zoo.cfg has both server lines and dynamicConfigFile, which is not allowed. */
  | { readonly kind: "misplaced-line"; readonly key: string; readonly keys: readonly string[] }
  /**
   * Several `server.N` lines have the same id, and ZooKeeper uses only the last of them. `alone` is true if that leaves
   * just one server in the list.
   */
  | {
      readonly kind: "id-twice";
      readonly id: number;
      readonly times: number;
      readonly alone: boolean;
      /** An unused server id that one of the duplicate `server.N` lines was probably meant to have. */
      readonly free?: number;
    }
  /**
   * `server.N` lines name hosts at which the other servers cannot be reached. There are three cases:
   * - `self` is true: the names refer to the local host
   * - `isolated` is present: the hosts are on another Docker network
   * - otherwise: the names match none of the containers in `known`
   */
  | {
      readonly kind: "no-such-host";
      readonly ids: readonly number[];
      readonly hosts: readonly string[];
      readonly self: boolean;
      /** Whether the servers run in containers. */
      readonly contained: boolean;
      readonly known: readonly string[];
      /**
       * The names of containers that are on a different Docker network than the hosts in the server list. If this field
       * is present, `ids` has the server ids of these containers.
       */
      readonly isolated?: readonly string[];
    }
  /**
   * The `server.N` lines use DNS names (`hosts`) that Kubernetes does not create for the pods. `why` gives the reason:
   * - `selector`: the Service's selector does not match the pods' labels
   * - `address`: the Service is not headless
   * - `service`: the DNS names contain a different Service name than the StatefulSet specifies
   */
  | {
      readonly kind: "pods-unnamed";
      readonly why: "selector" | "address" | "service";
      readonly set: string;
      readonly service: string;
      /**
       * What the StatefulSet would need for its pods to get DNS names: a label such as `app: zk`, or a Service name. It
       * is "" if the problem is that the Service is not headless.
       */
      readonly wanted: string;
      readonly has: string;
      readonly ids: readonly number[];
      readonly hosts: readonly string[];
    }
  /**
   * Several ZooKeeper containers are meant to form an ensemble, but they have no server list. Two fields name the
   * environment variables to set:
   * - `id`: the variable for the server id, or "" if the Docker image has none
   * - `list`: the variable for the server list, or "" if the Docker image has none
   */
  | {
      readonly kind: "no-server-list";
      /** The names of the containers. Empty if one of them has no name. */
      readonly hosts: readonly string[];
      /** Present if each container is a Kubernetes workload of its own, such as a Deployment. */
      readonly areWorkloads?: true;
      /** The number of pods. Present if they do have a server list, but it has only one server. */
      readonly pods?: number;
      readonly id: string;
      readonly list: string;
      /** Present if the containers are replicas of one service, and so all start from the same definition. */
      readonly scaled?: Scaled;
    }
  /**
   * A client container connects to a server container using the port published on the host. It should use the server's
   * internal `port`.
   */
  | { readonly kind: "host-port"; readonly addresses: readonly string[]; readonly port: number }
  /**
   * A container sets the environment variable `name`, which belongs to a different Docker image. This container's image
   * reads `wanted` instead.
   */
  | {
      readonly kind: "ignored-variable";
      readonly name: string;
      readonly wanted: string;
      /** Present if the Docker image cannot start without the environment variable that `wanted` names. */
      readonly isRequired?: true;
      /**
       * Present if the user set one variable per server, but the image expects all servers in one variable.
       * - `names`: the user's variables
       * - `places`: their values, such as `zk1:2888:3888`
       * - `id`: the variable that sets the server id
       */
      readonly servers?: { readonly names: readonly string[]; readonly places: readonly string[]; readonly id: string };
    }
  | {
      readonly kind: "members-differ";
      readonly id: number;
      /** The ids of the servers whose `server.N` lines differ in the way that this finding reports. */
      readonly ids: readonly number[];
      /** How the server lists differ. The value "id" means that the files give the same server different ids. */
      readonly how: "missing" | "role" | "address" | "id";
      readonly files: readonly string[];
      /**
       * Whether the lists in the given configurations have majorities that share no server. Absent if a list is only
       * partly known, and with groups, weights or dynamic reconfiguration.
       */
      readonly twoLeaders?: boolean;
      /** Present if the `server.N` lines in the different files agree on the hosts, and differ only in the ports. */
      readonly ports?: true;
      /**
       * The hosts whose server id differs between the configuration files. `id` is the host's id in the files that the
       * finding reports. `other` is its id in the remaining files.
       */
      readonly renamed?: readonly { readonly host: string; readonly id: number; readonly other: number }[];
      /** The correct server line, as the other configuration files have it. Present only if it can be determined. */
      readonly right?: string;
      /**
       * Whether the ensemble still has a quorum. Present only if a server is cut off because the zoo.cfg files disagree
       * about its address.
       */
      readonly standing?: QuorumState;
    }
  /** The pods have an Istio sidecar, but quorumListenOnAllIPs is not set. */
  | { readonly kind: "sidecar" }
  /**
   * Servers use an outdated member list. They connect to the ids in `strangers`, which no configuration lists. `how`
   * gives the reason:
   * - `unread`: the servers have not been restarted since the change
   * - `handed-on`: the servers received the list from other servers
   * - `dynamic`: the servers received the list by dynamic reconfiguration, as intended
   */
  | {
      readonly kind: "old-list";
      readonly how: "unread" | "handed-on" | "dynamic";
      readonly strangers: readonly number[];
      /** Whether the ensemble has a leader, although some servers use an outdated member list. */
      readonly isLed: boolean;
    }
  /**
   * The configuration uses the same port twice on one host. If the mistake is within a line, as in
   * `server.1=zk1:2888:2888`, the field `lines` has the server ids of all such lines.
   */
  | {
      readonly kind: "port-collision";
      readonly host: string;
      readonly port: number;
      readonly uses: readonly PortUse[];
      readonly lines?: readonly number[];
    }
  | { readonly kind: "tiny-ensemble" | "even-ensemble"; readonly participants: number }
  /**
   * A server is configured as an observer in only one of the two places in zoo.cfg.
   * - `observer-votes`: `peerType=observer` is set, but the `server.N` line lacks `:observer`. The server still votes.
   * - `observer-untold`: the `server.N` line has `:observer`, but `peerType=observer` is not set. This is harmless.
   */
  | { readonly kind: "observer-votes" | "observer-untold" }
  /**
   * The voting servers in `ids` are in no `group.N` line. `weightsOnly` is present if the file sets weights but defines
   * no groups.
   */
  | { readonly kind: "groupless"; readonly ids: readonly number[]; readonly weightsOnly?: true }
  | { readonly kind: "weightless-group"; readonly group: number; readonly ids: readonly number[] }
  /** tickTime is so short that followers disconnect after only `ms` without a message. */
  | { readonly kind: "short-ticks"; readonly tickMs: number; readonly ms: number }
  /**
   * initLimit or syncLimit is so large that the user probably meant milliseconds instead of ticks. `ms` is the actual
   * timeout that the setting `key` produces.
   */
  | {
      readonly kind: "long-limit";
      readonly key: string;
      readonly keys: readonly string[];
      readonly ticks: number;
      readonly ms: number;
    }
  /** Several servers on one host use this dataDir. */
  | { readonly kind: "shared-folder"; readonly folder: string }
  /** Required settings are missing. `key` is the first of `keys`. */
  | { readonly kind: "setting-missing"; readonly key: string; readonly keys: readonly string[] }
  | { readonly kind: "commands-closed"; readonly allowed: readonly string[] };

/** One use of a port: as the client, quorum or election port of server `id` (null if the server is unknown). */
export interface PortUse {
  readonly id: number | null;
  readonly what: "client" | "quorum" | "election";
}

/**
 * Why ZooKeeper rejects a setting in zoo.cfg:
 * - `zero`: the value must not be 0
 * - `port-range`: the port number is out of range
 * - `peer-type`: the value of peerType is invalid
 * - `election-algorithm`: the value of electionAlg is not supported
 * - `needs`: the setting requires another setting
 * - `session-timeouts`: minSessionTimeout is greater than maxSessionTimeout
 * - `client-address`: the client address differs from the one in the server's `server.N` line
 * - `no-voter`: there is no voting server
 * - `one-voter`: there are observers, but only one voting server
 * - `several-addresses`: a `server.N` line has several addresses
 * - `group-twice`: a server is in two groups
 * - `group-member`: a group contains an id that is not a voting server
 * - `no-data-dir`: dataDir is missing
 */
export type RefusedProblem =
  | "zero"
  | "port-range"
  | "peer-type"
  | "election-algorithm"
  | "needs"
  | "session-timeouts"
  | "client-address"
  | "no-voter"
  | "one-voter"
  | "several-addresses"
  | "group-twice"
  | "group-member"
  | "no-data-dir";
