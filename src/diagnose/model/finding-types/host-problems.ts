import type { QuorumState } from "./quorum-state.ts";

/**
 * A problem on a server's machine, such as a firewall or a full disk, found in pasted command output. `hosts` names the
 * machines whose server id is unknown.
 */
export type MachineFinding =
  /** A host's firewall blocks the servers in `callers`. `ports` is empty if the blocked ports are unknown. */
  | {
      readonly kind: "firewalled";
      readonly by: FirewallTool;
      readonly hosts: readonly string[];
      readonly ports: readonly number[];
      /** The ports to open in the firewall: the quorum and election ports, as far as the input shows them. */
      readonly open: readonly number[];
      readonly callers: readonly number[];
      /**
       * The servers that seem to be behind the firewall: connections to them time out or fail with "no route to host".
       */
      readonly peers: readonly number[];
      readonly standing: QuorumState;
    }
  /** Nothing listens on these ZooKeeper ports of a host. `isUp` is true if only the election port is closed. */
  | {
      readonly kind: "not-listening";
      readonly hosts: readonly string[];
      readonly ports: readonly number[];
      readonly isUp: boolean;
    }
  /** A container does not publish these ports, so other hosts cannot reach the servers in `peers`. */
  | {
      readonly kind: "unpublished";
      readonly hosts: readonly string[];
      readonly ports: readonly number[];
      readonly peers: readonly number[];
    }
  /**
   * The servers in `peers` run on host `name`, but are contacted at the wrong IP address (`called`) instead of the
   * host's real ones (`own`).
   */
  | {
      readonly kind: "other-address";
      readonly name: string;
      readonly called: string;
      readonly own: readonly string[];
      readonly peers: readonly number[];
    }
  /** These file systems are full. */
  | { readonly kind: "disk-full"; readonly hosts: readonly string[]; readonly mounts: readonly string[] }
  /**
   * systemd or Supervisor runs `zkServer.sh start`. That command returns at once, so the server seems to have exited.
   */
  | { readonly kind: "unit-returns"; readonly by: "systemd" | "supervisor" }
  /** The host's process list has no ZooKeeper server. */
  | { readonly kind: "not-running"; readonly hosts: readonly string[] };

/** The tool that manages a host's firewall. */
export type FirewallTool = "firewalld" | "ufw" | "iptables";
