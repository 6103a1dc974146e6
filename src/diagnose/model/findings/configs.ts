import type { Scaled } from "../../../deployment/compose.ts";
import type { VariableProblem } from "../../../deployment/image-entrypoints.ts";
import type { QuorumState } from "./quorum-state.ts";

/** Configurations. */
export type ConfigFinding =
  /** `keys`: all that are wrong in that way; `key` and `value` are the first. */
  | {
      readonly kind: "bad-server-line";
      readonly key: string;
      readonly value: string;
      readonly keys: readonly string[];
      /** Whether an IPv6 address stands there without brackets. */
      readonly bare: boolean;
    }
  /** Another key to the server than to a person: as it `read` the first; `keys`: all that are wrong in that way. */
  | { readonly kind: "misread-key"; readonly key: string; readonly keys: readonly string[]; readonly read: string }
  /** Values that the server cannot use, or uses as they stand there: as it `read` the first. */
  | {
      readonly kind: "misread-value";
      readonly key: string;
      readonly keys: readonly string[];
      readonly read: string;
      readonly want: "number" | "switch" | "path" | "text" | "port";
      /** Whether it is what stands behind them to explain them. */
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
  /** Servers have different ticks. `sids` have the shortest, and wait `timeoutMs` for a ping from the leader. */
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
  /** Lines that end as on Windows, which zkServer.sh does not take. */
  | { readonly kind: "line-ends" }
  /** Server lines beside dynamicConfigFile, where none may be. */
  | { readonly kind: "misplaced-line"; readonly key: string; readonly keys: readonly string[] }
  /** `alone`: there is no other id, so that each server takes itself for the only one. */
  | {
      readonly kind: "id-twice";
      readonly id: number;
      readonly times: number;
      readonly alone: boolean;
      /** The id that is missing among the others, where there is one: one of the lines is meant to have it. */
      readonly free?: number;
    }
  /** Server lines: `self`, they name whoever reads them; else, of containers, none of those that are `known`. */
  | {
      readonly kind: "no-such-host";
      readonly ids: readonly number[];
      readonly hosts: readonly string[];
      readonly self: boolean;
      /** Whether containers read them. */
      readonly contained: boolean;
      readonly known: readonly string[];
      /** Present if these containers, whose ids are `ids`, share no network with `hosts`. */
      readonly isolated?: readonly string[];
    }
  /**
   * Pods of a StatefulSet that have no names, of which server lines have `hosts`: the Service that gives them selects others, or
   * has an address of its own, or server lines name another one than the set does.
   */
  | {
      readonly kind: "pods-unnamed";
      readonly why: "selector" | "address" | "service";
      readonly set: string;
      readonly service: string;
      /** What the Service selects, or which Service server lines name; and what the pods have. */
      readonly wanted: string;
      readonly has: string;
      readonly ids: readonly number[];
      readonly hosts: readonly string[];
    }
  /** Containers that are to be an ensemble, and have no list of servers; the variables of their image, "" where it reads none. */
  | {
      readonly kind: "no-server-list";
      readonly hosts: readonly string[];
      readonly id: string;
      readonly list: string;
      /** Present where they are several of one description. */
      readonly scaled?: Scaled;
    }
  /** Clients in containers call others at ports of the host; these listen at `port`. */
  | { readonly kind: "host-port"; readonly addresses: readonly string[]; readonly port: number }
  /** A variable of a container that its image does not read: it is another one's, and this wants `wanted`. */
  | {
      readonly kind: "ignored-variable";
      readonly name: string;
      readonly wanted: string;
      /** Present if the container exits without the wanted variable. */
      readonly isRequired?: true;
      /** Present where each server has a variable of its own: these, `zk1:2888:3888` of each, and the variable for ids. */
      readonly servers?: { readonly names: readonly string[]; readonly places: readonly string[]; readonly id: string };
    }
  | {
      readonly kind: "members-differ";
      readonly id: number;
      /** All of which it holds; `id` is the first. */
      readonly ids: readonly number[];
      /** `id`: the same servers have other ids. */
      readonly how: "missing" | "role" | "address" | "id";
      readonly files: readonly string[];
      /** Present where of the addresses only the ports are others. */
      readonly ports?: true;
      /** Of the same servers under other ids: that in these files, and that in the others. */
      readonly renamed?: readonly { readonly host: string; readonly id: number; readonly other: number }[];
      /** What these should have, where that is clear: one line, as the others have it. */
      readonly right?: string;
      /** Present where logs show who is left out for it. */
      readonly standing?: QuorumState;
    }
  /** An Istio sidecar, and no quorumListenOnAllIPs. */
  | { readonly kind: "sidecar" }
  /**
   * Servers call `strangers`, which no configuration names: by an older list of members.
   * `unread`: they have not been started since it was changed; `handed-on`: they were told by the others, `dynamic` as they should be.
   */
  | {
      readonly kind: "old-list";
      readonly how: "unread" | "handed-on" | "dynamic";
      readonly strangers: readonly number[];
      /** Whether there is a leader all the same. */
      readonly isLed: boolean;
    }
  /** `lines`: ids of server lines that name the port twice, each by itself. */
  | {
      readonly kind: "port-collision";
      readonly host: string;
      readonly port: number;
      readonly uses: readonly PortUse[];
      readonly lines?: readonly number[];
    }
  | { readonly kind: "tiny-ensemble" | "even-ensemble"; readonly participants: number }
  /** `peerType=observer` without `:observer`, so it votes; or `:observer` alone, which suffices. */
  | { readonly kind: "observer-votes" | "observer-untold" }
  /** Voting servers that are in no group. `weightsOnly`: the file has weights, but no group at all. */
  | { readonly kind: "groupless"; readonly ids: readonly number[]; readonly weightsOnly?: true }
  | { readonly kind: "weightless-group"; readonly group: number; readonly ids: readonly number[] }
  /** A tickTime so short that leader and followers part after `ms` without a word. */
  | { readonly kind: "short-ticks"; readonly tickMs: number; readonly ms: number }
  /** Limits in ticks that are as large as if they were in ms: `ms` is how long the first one is. */
  | {
      readonly kind: "long-limit";
      readonly key: string;
      readonly keys: readonly string[];
      readonly ticks: number;
      readonly ms: number;
    }
  /** Several servers of one host have this dataDir. */
  | { readonly kind: "shared-folder"; readonly folder: string }
  /** `key` is the first of `keys`. */
  | { readonly kind: "setting-missing"; readonly key: string; readonly keys: readonly string[] }
  | { readonly kind: "commands-closed"; readonly allowed: readonly string[] };

/** What a port is for; `id` is null where it is not known whose it is. */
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
