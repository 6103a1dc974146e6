import type { QuorumState } from "./quorum-state.ts";

/** What is shown of the machines on which servers run; `hosts`: those of which no server is known. */
export type MachineFinding =
  /** Its firewall is on and does not open these ports, none where it is not shown which; `callers` cannot connect there. */
  | {
      readonly kind: "firewalled";
      readonly by: FirewallTool;
      readonly hosts: readonly string[];
      readonly ports: readonly number[];
      /** Those for other servers, as far as these are shown. */
      readonly open: readonly number[];
      readonly callers: readonly number[];
      /** All to which these cannot connect for a reason like that: where one machine has a firewall, so have the others. */
      readonly peers: readonly number[];
      readonly standing: QuorumState;
    }
  /** Nobody listens at these ports; `isUp`: but clients are served at theirs, so it is the port for elections that is missing. */
  | {
      readonly kind: "not-listening";
      readonly hosts: readonly string[];
      readonly ports: readonly number[];
      readonly isUp: boolean;
    }
  /** Its container does not let other hosts connect to these ports; `peers`: those that cannot be reached, where logs show it. */
  | {
      readonly kind: "unpublished";
      readonly hosts: readonly string[];
      readonly ports: readonly number[];
      readonly peers: readonly number[];
    }
  /** Others call the machine `name` at an address that is none of its `own`; `peers`: the servers on it. */
  | {
      readonly kind: "other-address";
      readonly name: string;
      readonly called: string;
      readonly own: readonly string[];
      readonly peers: readonly number[];
    }
  /** Nothing is left on these file systems. */
  | { readonly kind: "disk-full"; readonly hosts: readonly string[]; readonly mounts: readonly string[] }
  /** Who is to keep a server up starts it by a command that returns at once. */
  | { readonly kind: "unit-returns"; readonly by: "systemd" | "supervisor" }
  /** No process of a server is among those of the machine. */
  | { readonly kind: "not-running"; readonly hosts: readonly string[] };

/** What stands between a machine and others. */
export type FirewallTool = "firewalld" | "ufw" | "iptables";
