import type { QuorumState } from "./connection-problems.ts";

/**
 * A problem on a server's machine, such as a firewall or a full disk, found in pasted command output. `hosts` names the
 * machines whose server id is unknown.
 */
export type MachineFinding =
  /**
   * A host's firewall seems to block connections between ZooKeeper servers.
   * - `callers`: the servers that fail to connect to the host
   * - `ports`: the blocked ports, or an empty list if they are unknown
   */
  | {
      readonly kind: "firewalled";
      readonly by: FirewallTool;
      readonly hosts: readonly string[];
      readonly ports: readonly number[];
      /** The ports to open in the firewall: the quorum and election ports, by default 2888 and 3888. */
      readonly open: readonly number[];
      readonly callers: readonly number[];
      /**
       * The servers that seem to be behind the firewall: connections to them time out or fail with "no route to host".
       */
      readonly peers: readonly number[];
      readonly standing: QuorumState;
    }
  /**
   * Nothing listens on a ZooKeeper port of a host. If `isUp` is true, the server is running and has opened its client
   * port, but not its election port. Otherwise the client port is closed.
   */
  | {
      readonly kind: "not-listening";
      readonly hosts: readonly string[];
      readonly ports: readonly number[];
      readonly isUp: boolean;
    }
  /**
   * A container does not publish these ports, so other hosts cannot reach its server. `peers` lists the servers that
   * the logs show to be unreachable, if any.
   */
  | {
      readonly kind: "unpublished";
      readonly hosts: readonly string[];
      readonly ports: readonly number[];
      readonly peers: readonly number[];
    }
  /**
   * Servers connect to a host at an IP address that the host does not have.
   * - `name`: the name of the host
   * - `called`: the wrong address
   * - `own`: the host's real addresses
   * - `peers`: the ids of the servers on the host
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
   * systemd or Supervisor wrongly treats the server as stopped. It runs `zkServer.sh start`, which puts the server in
   * the background and then exits.
   */
  | { readonly kind: "unit-returns"; readonly by: "systemd" | "supervisor" }
  /** The host's process list has no ZooKeeper server. */
  | { readonly kind: "not-running"; readonly hosts: readonly string[] };

/** The tool that manages a host's firewall. */
export type FirewallTool = "firewalld" | "ufw" | "iptables";
