import type { VariableProblem } from "../../../container-configs/docker-entrypoint-config.ts";
import type { Scaled } from "../../../container-configs/servers-from-compose-file.ts";
import type { QuorumState } from "./quorum-state.ts";

/** Findings about zoo.cfg and container configurations. */
export type ConfigFinding =
  /**
   * One or more `server.N` lines in zoo.cfg are invalid. `keys` has the keys of all of them; `key` and `value` quote
   * the first.
   */
  | {
      readonly kind: "bad-server-line";
      readonly key: string;
      readonly value: string;
      readonly keys: readonly string[];
      /** Whether the invalid `server.N` line has an IPv6 address without square brackets. */
      readonly bare: boolean;
    }
  /**
   * The server misreads the names of the settings in `keys`, for example because of invisible characters. `read` is how
   * the server reads the first name.
   */
  | { readonly kind: "misread-key"; readonly key: string; readonly keys: readonly string[]; readonly read: string }
  /**
   * The zoo.cfg settings in `keys` have invalid values, such as a number followed by a comment. `read` is the value
   * that ZooKeeper reads for the first of them.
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
    }
  /**
   * ZooKeeper rejects a zoo.cfg value, or a combination of settings. `value` and `other` are "" if they do not apply to
   * the `problem`.
   */
  | {
      readonly kind: "refused-setting";
      readonly problem: RefusedProblem;
      readonly key: string;
      readonly value: string;
      /**
       * The other half of a rejected combination: a zoo.cfg setting that `key` requires, or a value that conflicts with
       * `value`.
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
   * Several server lines have the same id. `alone` is true if all lines have that id, so each server believes that it
   * has no peers.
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
   * `server.N` lines have wrong host names. The names either refer to the local host (`self` is true), or match none of
   * the containers in `known`.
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
       * The containers that cannot reach `hosts`, because they share no Docker network with them. If this is present,
       * `ids` has the server ids of these containers.
       */
      readonly isolated?: readonly string[];
    }
  /**
   * The pods of a StatefulSet do not get the DNS names in `hosts`. `why` gives the reason:
   * - `selector`: the Service selects other pods
   * - `address`: the Service is not headless
   * - `service`: the server lines and the StatefulSet name different Services
   */
  | {
      readonly kind: "pods-unnamed";
      readonly why: "selector" | "address" | "service";
      readonly set: string;
      readonly service: string;
      /**
       * The labels or Service name that the Kubernetes pods need to get their DNS names. `has` holds the actual value.
       */
      readonly wanted: string;
      readonly has: string;
      readonly ids: readonly number[];
      readonly hosts: readonly string[];
    }
  /**
   * ZooKeeper containers that should form an ensemble have no server list.
   * - `id`: the environment variable that sets the server id
   * - `list`: the environment variable that sets the server list
   *
   * A name is "" if the Docker image has no such variable.
   */
  | {
      readonly kind: "no-server-list";
      readonly hosts: readonly string[];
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
      /** Present if the Docker image requires the environment variable `wanted`, so the container exits without it. */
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
      /**
       * The ids of all servers whose `server.N` lines differ between the configuration files. The first equals `id`.
       */
      readonly ids: readonly number[];
      /** How the server lists differ. The value "id" means that the files give the same server different ids. */
      readonly how: "missing" | "role" | "address" | "id";
      readonly files: readonly string[];
      /** Present if the configuration files give a server addresses that differ only in their ports. */
      readonly ports?: true;
      /**
       * The hosts that have different server ids in different files. `id` is the host's id in `files`, and `other` is
       * its id in the remaining files.
       */
      readonly renamed?: readonly { readonly host: string; readonly id: number; readonly other: number }[];
      /** The correct server line, as the other configuration files have it. Present only if it can be determined. */
      readonly right?: string;
      /**
       * Whether the ensemble still has a quorum. Present only if some servers cannot take part because the
       * configuration files list different servers.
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
   * The configuration uses one port twice on one host. `lines` has the ids of the `server.N` lines whose quorum port
   * equals their election port.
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
   * A server's `peerType` setting disagrees with its server line.
   * - `observer-votes`: only `peerType` says observer, so the server still votes
   * - `observer-untold`: only the server line says observer, which is harmless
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
 * Why ZooKeeper rejects a setting:
 * - `zero`, `port-range`, `peer-type`, `election-algorithm`: the value is not allowed
 * - `needs`: the setting requires another one
 * - `session-timeouts`: the minimum is above the maximum
 * - `client-address`: the setting conflicts with the server's own line
 * - `no-voter`, `one-voter`: there are too few voting servers
 * - `several-addresses`: a server line has several addresses
 * - `group-twice`, `group-member`: a server is in two groups, or a group has an id that is not a voting server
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
