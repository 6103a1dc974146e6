import type { QuorumState } from "../quorum-state.ts";

export type MembershipDetail =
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
  | {
      readonly kind: "members-disagree";
      readonly stranger: number;
      readonly how: "sender" | "vote" | "target" | "leader";
      /**
       * Whether the lists in the given configurations have majorities that share no server. Absent if a list is only
       * partly known, and with groups, weights or dynamic reconfiguration.
       */
      readonly twoLeaders?: boolean;
    }
  /**
   * A server follows the leader, but does not count towards a quorum, because it is not in the leader's member list.
   * `isStatic` is true if the members are set in zoo.cfg rather than by dynamic reconfiguration.
   */
  | {
      readonly kind: "no-vote";
      readonly leader: number;
      readonly isStatic: boolean;
      /** Present if the server runs as an observer. */
      readonly observes?: true;
    }
  /** A server runs as an observer, but the leader counts it as a voter. */
  | { readonly kind: "observer-counted"; readonly leader: number }
  | { readonly kind: "voter-left" }
  /** ZooKeeper refused a request to change the ensemble's members (`reconfig`). */
  | {
      readonly kind: "reconfig-refused";
      readonly why: (typeof reconfigRefusals)[number] | "quorum";
      /**
       * Present if the refused `reconfig` request came from a starting server that tried to add itself to the ensemble.
       * That server then exits.
       */
      readonly joins?: true;
      /**
       * The servers that are stuck in LOOKING because the `reconfig` request was refused. They cannot reach a quorum
       * without the new members.
       */
      readonly waiting?: readonly number[];
    };

/**
 * The reasons why ZooKeeper refuses a `reconfig` request, apart from a missing quorum:
 * - `off`: reconfiguration is disabled
 * - `auth`: the client is not authorized
 * - `few`: too few voters would remain
 * - `groups`: the request adds or removes single servers, but an ensemble with `group.N` lines needs a full new list
 */
export const reconfigRefusals = ["off", "auth", "few", "groups"] as const;
