import type { ForeignProtocol } from "./connections.ts";

/** Addresses, and who is let in. */
export type ListenerOrAuthFinding =
  /**
   * It listens for elections on the loopback interface alone, and the others are elsewhere. `reached`: present where it is another
   * address than the loopback's, and others come to these. `unlisted`: a machine has its own name there, and no server line is
   * shown that may have that name.
   */
  | {
      readonly kind: "loopback";
      readonly addresses: readonly string[];
      readonly reached?: readonly string[];
      readonly unlisted?: true;
    }
  /** It turns away connections that do not authenticate, those of `peer` where it is known whose they are. */
  | {
      readonly kind: "sasl-refused";
      readonly peer: number | null;
      readonly addresses: readonly string[];
      /** Whether the peer is an observer, which before 3.9.4 does not authenticate. */
      readonly observes: boolean;
      /** Where it does, and no server line has the host of its Kerberos principal: that one. */
      readonly principal: string | null;
      /** Where it does authenticate, and that fails: why, in Java's words. */
      readonly reason: string | null;
    }
  /** Its log ends before it looks for a leader, and others go on. */
  | { readonly kind: "start-unfinished"; readonly since: string }
  /** Servers that are to authenticate with DIGEST-MD5, which FIPS mode does not allow; from 3.9 that is on. */
  | { readonly kind: "fips-digest" }
  /** It connects to these, and cannot authenticate there; `reason` in Kerberos' words. */
  | { readonly kind: "sasl-failed"; readonly peers: readonly number[]; readonly reason: string | null }
  /** sslQuorum with these alone, and no portUnification: they cannot talk to the others. */
  | { readonly kind: "tls-differs"; readonly with: readonly number[]; readonly without: readonly number[] }
  /** Its connections to these are taken, and end at once, before a vote comes. */
  | { readonly kind: "ends-at-once"; readonly peers: readonly number[] }
  /** A packet is longer than jute.maxbuffer allows, in bytes. */
  | { readonly kind: "too-long"; readonly length: number }
  /** Somebody speaks another protocol to a port: `clients` where the log says who. */
  | {
      readonly kind: "other-protocol";
      readonly speaks: ForeignProtocol;
      readonly port: "client" | "quorum";
      readonly clients: readonly string[];
    };
