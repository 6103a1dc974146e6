import type { Scaled } from "../../../deployment/compose.ts";
import type { VariableProblem } from "../../../deployment/image-entrypoints.ts";
import type { QuorumState } from "./quorum-state.ts";

/** Findings about zoo.cfg and container configurations. */
export type ConfigFinding =
  /** A server line is invalid. `keys` lists all such lines; `key` and `value` are from the first. */
  | {
      readonly kind: "bad-server-line";
      readonly key: string;
      readonly value: string;
      readonly keys: readonly string[];
      /** Whether the line has an IPv6 address without brackets. */
      readonly bare: boolean;
    }
  /**
   * The server reads a key differently from how it looks. `keys` lists all such keys; `read` is how it reads the first.
   */
  | { readonly kind: "misread-key"; readonly key: string; readonly keys: readonly string[]; readonly read: string }
  /**
   * The server cannot use a value, or uses it with unintended characters. `read` is how it reads the first such value.
   */
  | {
      readonly kind: "misread-value";
      readonly key: string;
      readonly keys: readonly string[];
      readonly read: string;
      readonly want: "number" | "switch" | "path" | "text" | "port";
      /** Whether the cause is a comment after the value. */
      readonly comment: boolean;
      /** Present if the server's version reads the value as false, instead of rejecting it. */
      readonly readAsFalse?: true;
    }
  /** A value, or a combination of settings, that ZooKeeper's parser rejects. `value` and `other` are "" if unused. */
  | {
      readonly kind: "refused-setting";
      readonly problem: RefusedProblem;
      readonly key: string;
      readonly value: string;
      /** The setting that `key` needs, or the value that `value` conflicts with. */
      readonly other: string;
    }
  /**
   * Servers have different values of tickTime. The servers in `sids` have the shortest, and wait only `timeoutMs` for a
   * ping from the leader.
   */
  | { readonly kind: "ticks-differ"; readonly tickMs: number; readonly otherTickMs: number; readonly timeoutMs: number }
  /** The variable `name` is missing although the image requires it, or has a value that the image cannot use. */
  | {
      readonly kind: "bad-variable";
      readonly name: string;
      readonly problem: VariableProblem;
      /** The image's variable for the server id. */
      readonly id: string;
      readonly containers: readonly string[];
      /** The addresses that the server list is meant to have. Empty if they are not clear. */
      readonly addresses: readonly string[];
    }
  /** The file has Windows line endings, which zkServer.sh does not handle. */
  | { readonly kind: "line-ends" }
  /** zoo.cfg has both server lines and dynamicConfigFile, which is not allowed. */
  | { readonly kind: "misplaced-line"; readonly key: string; readonly keys: readonly string[] }
  /**
   * Several server lines have the same id. `alone`: there is no other id, so each server assumes that it is the only
   * one.
   */
  | {
      readonly kind: "id-twice";
      readonly id: number;
      readonly times: number;
      readonly alone: boolean;
      /** An unused id that one of the duplicate lines is probably meant to have. */
      readonly free?: number;
    }
  /**
   * Server lines name the wrong hosts. If `self` is true, they name whichever host reads them. Otherwise they name none
   * of the `known` containers.
   */
  | {
      readonly kind: "no-such-host";
      readonly ids: readonly number[];
      readonly hosts: readonly string[];
      readonly self: boolean;
      /** Whether the servers run in containers. */
      readonly contained: boolean;
      readonly known: readonly string[];
      /** Present if these containers, whose ids are `ids`, share no network with `hosts`. */
      readonly isolated?: readonly string[];
    }
  /**
   * The pods of a StatefulSet do not get the DNS names in `hosts`. The Service selects other pods (`selector`), the
   * Service is not headless (`address`), or the server lines name another Service than the StatefulSet does
   * (`service`).
   */
  | {
      readonly kind: "pods-unnamed";
      readonly why: "selector" | "address" | "service";
      readonly set: string;
      readonly service: string;
      /**
       * The Service's selector, or the Service that the server lines name. `has` is the corresponding value of the
       * pods.
       */
      readonly wanted: string;
      readonly has: string;
      readonly ids: readonly number[];
      readonly hosts: readonly string[];
    }
  /**
   * Containers are meant to form an ensemble, but have no server list. `id` and `list` are the image's variables, or ""
   * if it has none.
   */
  | {
      readonly kind: "no-server-list";
      readonly hosts: readonly string[];
      readonly id: string;
      readonly list: string;
      /** Present if the containers are replicas of one definition. */
      readonly scaled?: Scaled;
    }
  /**
   * Clients in containers connect to other containers on ports that are published on the host. The servers listen on
   * `port`.
   */
  | { readonly kind: "host-port"; readonly addresses: readonly string[]; readonly port: number }
  /** A container sets a variable that belongs to another image. Its own image reads `wanted` instead. */
  | {
      readonly kind: "ignored-variable";
      readonly name: string;
      readonly wanted: string;
      /** Present if the container exits without the wanted variable. */
      readonly isRequired?: true;
      /**
       * Present if the container has one variable per server instead of a list: the variable names, their values
       * (`zk1:2888:3888`), and the image's variable for the id.
       */
      readonly servers?: { readonly names: readonly string[]; readonly places: readonly string[]; readonly id: string };
    }
  | {
      readonly kind: "members-differ";
      readonly id: number;
      /** All ids whose entries differ. `id` is the first. */
      readonly ids: readonly number[];
      /** How the lists differ. `id` means that the same servers have different ids. */
      readonly how: "missing" | "role" | "address" | "id";
      readonly files: readonly string[];
      /** Present if the addresses differ only in their ports. */
      readonly ports?: true;
      /**
       * For each host that has different ids in different files: its `id` in `files`, and its `other` id in the rest.
       */
      readonly renamed?: readonly { readonly host: string; readonly id: number; readonly other: number }[];
      /** The line that these files should have, as in the other files. Present only if that is clear. */
      readonly right?: string;
      /**
       * The state of the quorum without the affected servers. Present if the logs show that they are cut off as a
       * result.
       */
      readonly standing?: QuorumState;
    }
  /** The pods have an Istio sidecar, but quorumListenOnAllIPs is not set. */
  | { readonly kind: "sidecar" }
  /**
   * Servers use an old member list, and connect to `strangers`, which are in no configuration. `unread`: the servers
   * have not been restarted since the change. `handed-on`: they received the list from other servers. `dynamic`: they
   * received it by dynamic reconfiguration, as intended.
   */
  | {
      readonly kind: "old-list";
      readonly how: "unread" | "handed-on" | "dynamic";
      readonly strangers: readonly number[];
      /** Whether the ensemble has a leader despite the old list. */
      readonly isLed: boolean;
    }
  /**
   * A port is used twice on one host. `lines` has the ids of the server lines whose quorum port equals their election
   * port.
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
   * `observer-votes`: the server has `peerType=observer` but no `:observer`, so it votes. `observer-untold`: it has
   * only `:observer`, which is enough.
   */
  | { readonly kind: "observer-votes" | "observer-untold" }
  /** Voting servers that are in no group. `weightsOnly`: the file has weights, but no group at all. */
  | { readonly kind: "groupless"; readonly ids: readonly number[]; readonly weightsOnly?: true }
  | { readonly kind: "weightless-group"; readonly group: number; readonly ids: readonly number[] }
  /** tickTime is so short that followers disconnect after only `ms` without a message. */
  | { readonly kind: "short-ticks"; readonly tickMs: number; readonly ms: number }
  /**
   * initLimit or syncLimit is so large that it was probably meant as ms instead of ticks. `ms` is the real length of
   * the limit `key`.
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

/** The purpose of a port. `id` is null if the server is unknown. */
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
