import type { ForeignProtocol } from "./connection-problems.ts";

/** Findings about listening addresses and authentication. */
export type ListenerOrAuthFinding =
  /**
   * A server listens for elections on an address that other hosts cannot reach, usually a loopback address.
   * - `reached`: the addresses that the server should listen on instead. Absent if the wrong address is a loopback
   *   address.
   * - `unlisted`: the problem is only suspected. A host's name resolves to a loopback address, but the input does not
   *   show whether any server uses that name.
   */
  | {
      readonly kind: "loopback";
      readonly addresses: readonly string[];
      readonly reached?: readonly string[];
      readonly unlisted?: true;
    }
  /** A server rejects connections that do not authenticate. `peer` is the rejected server, if known. */
  | {
      readonly kind: "sasl-refused";
      readonly peer: number | null;
      readonly addresses: readonly string[];
      /**
       * Whether the server that failed to authenticate is an observer. Before ZooKeeper 3.8.5 and 3.9.4, an observer
       * does not authenticate if its id is lower than those of the other servers.
       */
      readonly observes: boolean;
      /**
       * Set if the server was rejected because its Kerberos principal names a host that is in no `server.N` line. The
       * value is that principal.
       */
      readonly principal: string | null;
      /** The Java error message, if the rejected server attempted SASL authentication and failed. */
      readonly reason: string | null;
    }
  /** A server's log ends before its first election, while the other logs continue. */
  | { readonly kind: "start-unfinished"; readonly since: string }
  /** Servers are configured for DIGEST-MD5, which FIPS mode does not allow. FIPS mode is the default from 3.9. */
  | { readonly kind: "fips-digest" }
  /** A server cannot authenticate to `peers`. `reason` is the Kerberos error message. */
  | { readonly kind: "sasl-failed"; readonly peers: readonly number[]; readonly reason: string | null }
  /**
   * The servers in `with` set sslQuorum and the servers in `without` do not. The two groups cannot communicate, because
   * portUnification is off.
   */
  | { readonly kind: "tls-differs"; readonly with: readonly number[]; readonly without: readonly number[] }
  /** Connections to `peers` are accepted, but close before any vote arrives. */
  | { readonly kind: "ends-at-once"; readonly peers: readonly number[] }
  /** A packet is longer than jute.maxbuffer allows. `length` is in bytes. */
  | { readonly kind: "too-long"; readonly length: number }
  /**
   * A program connects to a ZooKeeper port, but uses a different protocol, such as HTTP. `clients` lists the addresses
   * that the connections come from, if the log shows them.
   */
  | {
      readonly kind: "other-protocol";
      readonly speaks: ForeignProtocol;
      readonly port: "client" | "quorum";
      readonly clients: readonly string[];
    };
