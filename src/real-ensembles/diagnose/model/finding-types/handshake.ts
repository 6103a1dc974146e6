import type { QuorumState } from "../quorum-state.ts";

export type HandshakeDetail =
  | {
      readonly kind: "tls";
      readonly peer: number | null;
      /** The ids of all servers to which a TLS connection fails. Empty if only incoming connections fail. */
      readonly peers: readonly number[];
      readonly address: string;
      readonly problem: TlsProblem;
      /** The rejected certificate, or null if the problem is not a certificate. */
      readonly certificate: Certificate | null;
      readonly standing: QuorumState;
    }
  /**
   * A server cannot parse the first bytes of a connection to its election port. `speaks` is the likely reason, or null
   * if unknown:
   * - a protocol name, such as `http`: the sender is not a ZooKeeper server
   * - `newer`: the sender runs version 3.6 or later with multiAddress.enabled
   * - `much-newer`: the receiver is older than 3.4.6, and the sender uses the newer connection format
   * - `ipv6`: the sender has an IPv6 address
   */
  | {
      readonly kind: "bad-greeting";
      readonly version: string | null;
      readonly speaks: ForeignProtocol | "newer" | "much-newer" | "ipv6" | null;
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
  /**
   * Servers are configured for DIGEST-MD5, which FIPS mode does not allow. FIPS mode is the default from 3.9. With
   * `onlyClients`, the logs show this only for the logins of clients, so elections are not affected.
   */
  | { readonly kind: "fips-digest"; readonly onlyClients?: true }
  /** A server cannot authenticate to `peers`. `reason` is the Kerberos error message. */
  | { readonly kind: "sasl-failed"; readonly peers: readonly number[]; readonly reason: string | null }
  /**
   * The servers in `with` set sslQuorum and the servers in `without` do not. The two groups cannot communicate, because
   * portUnification is off.
   */
  | { readonly kind: "tls-differs"; readonly with: readonly number[]; readonly without: readonly number[] }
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

/** A certificate that other servers reject. */
export interface Certificate {
  /**
   * The sids of the servers that own the rejected TLS certificate (`of`), and of those that reject it (`by`). Either
   * list is empty if unknown.
   */
  readonly of: readonly number[];
  readonly by: readonly number[];
  /** The date on which the TLS certificate expired, such as "2026-12-19". Null unless it was rejected as expired. */
  readonly ends: string | null;
  readonly begins: string | null;
}

/**
 * Why a TLS connection fails:
 * - `plain`: the other side does not use TLS
 * - `version`: there is no common protocol version or cipher
 * - `untrusted`: the certificate is not trusted
 * - `name`: the certificate is for another host
 * - `time`: the certificate has expired or is not yet valid
 * - `missing`: no certificate was presented
 * - `refused`: the other side rejected the certificate, and only that side logs why
 */
export type TlsProblem = "plain" | "untrusted" | "refused" | "name" | "time" | "version" | "missing" | "other";

/** A protocol other than ZooKeeper's. `text` means an unknown protocol, such as that of a Kafka client. */
export type ForeignProtocol = "http" | "tls" | "ssh" | "text";
