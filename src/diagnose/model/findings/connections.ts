import type { QuorumState } from "./quorum-state.ts";

/** Findings about connections between servers. */
export type ConnectionFinding =
  | {
      readonly kind: "unreachable";
      readonly peer: number;
      /** All servers that are unreachable with the same `cause`. `peer` is the first of them. */
      readonly peers: readonly number[];
      readonly address: string;
      readonly cause: ConnectCause;
      /** Whether the peer's own log shows that it was running the whole time. */
      readonly peerRuns: boolean;
      /**
       * The address that `peer` really listens on, if other servers resolved its name to a different address. Otherwise
       * null.
       */
      readonly movedTo: string | null;
      /** The port that `peer` really listens on. Present if other servers connect to a different port. */
      readonly port?: number;
      /**
       * Present if connections are refused although `peer` logs that it listens on that exact address. A proxy or
       * similar component must be refusing them.
       */
      readonly fronted?: true;
      /**
       * Present if the servers in `by` never connect back to the servers in `sids`. The servers in `by` probably use an
       * outdated address.
       */
      readonly uncalled?: { readonly sids: readonly number[]; readonly by: readonly number[] };
      /** Present if the input shows that the firewalls of the peers are off. */
      readonly unwalled?: true;
      /** The quorum and election ports of the peers, as far as the input shows them. */
      readonly open?: readonly number[];
      readonly pinged?: "all" | "none";
      readonly standing: QuorumState;
    }
  | {
      readonly kind: "unresolved";
      readonly peer: number | null;
      readonly host: string;
      /**
       * The ids of all servers whose host names do not resolve. The names are in `hosts`. `peer` and `host` repeat the
       * first entries.
       */
      readonly peers: readonly number[];
      readonly hosts: readonly string[];
      /** Whether the DNS server did not respond, in which case the names may be right. */
      readonly unanswered: boolean;
      readonly standing: QuorumState;
    }
  | {
      readonly kind: "tls";
      readonly peer: number | null;
      /**
       * All servers to which a TLS connection fails; `peer` is the first of them. Empty if the failing connections are
       * incoming ones that this server rejects.
       */
      readonly peers: readonly number[];
      readonly address: string;
      readonly problem: TlsProblem;
      /** The rejected certificate, or null if the problem is not a certificate. */
      readonly certificate: Certificate | null;
      readonly standing: QuorumState;
    }
  /** The server received nothing from a running peer. `mutual`: the peer received nothing from the server either. */
  | {
      readonly kind: "one-way";
      readonly peer: number;
      /** All servers from which nothing is received. `peer` is the first. */
      readonly peers: readonly number[];
      readonly mutual: boolean;
      /** The longest continuous silence in ms. Null if the server received nothing from the peer while LOOKING. */
      readonly silentMs: number | null;
      /** Whether the peer received this server's votes while the server received nothing from the peer. */
      readonly isHeard: boolean;
      readonly longestWaitMs: number;
    }
  /**
   * A server stopped or never ran, while the other servers keep running. `since` is the timestamp at which the server
   * was first found missing, or null if the server never appears in the logs.
   */
  | {
      readonly kind: "server-down";
      readonly since: string | null;
      /**
       * The timestamp of the last failed connection to the server. Set if the logs contain only warnings, and so cannot
       * show whether the server came back. Null if the server is missing until the logs end.
       */
      readonly until: string | null;
      readonly standing: QuorumState;
    }
  /**
   * A server uses 0.0.0.0 as its own election address. `peer` is a server that never connects back to this server.
   * `peer` is null if the only evidence is a configuration.
   */
  | {
      readonly kind: "wildcard-address";
      readonly peer: number | null;
      /** All peers whose connections are dropped. `peer` is the first. */
      readonly peers: readonly number[];
      readonly proven: boolean;
    }
  /**
   * A connection to the election port starts with bytes that the server does not understand. `speaks` is the likely
   * sender, or null if unknown:
   * - a protocol name: a program that uses another protocol
   * - `newer`: a server of version 3.6 or later with multiAddress.enabled
   * - `much-newer`: a server of version 3.4.6 or later that connects to an older server
   * - `ipv6`: a server with an IPv6 address
   */
  | {
      readonly kind: "bad-greeting";
      readonly version: string | null;
      readonly speaks: ForeignProtocol | "newer" | "much-newer" | "ipv6" | null;
    };

/** A certificate that other servers reject. */
export interface Certificate {
  /** The servers that own the certificate. `by` lists the servers that reject it. Either list is empty if unknown. */
  readonly of: readonly number[];
  readonly by: readonly number[];
  /**
   * The date on which the certificate expired, such as "2026-12-19". `begins` is the date on which it becomes valid.
   * Each is set only if the log gives that date as the reason for the rejection.
   */
  readonly ends: string | null;
  readonly begins: string | null;
}

/** Why TLS with clients fails. */
export interface ClientTls {
  readonly problem: TlsProblem;
  /** The side that rejects the other side's certificate. */
  readonly by: "server" | "client";
  /**
   * The date on which the certificate expired. `begins` is the date on which it becomes valid. Each is set only if the
   * log gives that date as the reason for the rejection.
   */
  readonly ends: string | null;
  readonly begins: string | null;
  /** The innermost exception, or null if the log has none. */
  readonly reason: string | null;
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

/** Why a connection could not be opened. `other` is also used if the log gives no reason. */
export type ConnectCause = "refused" | "timeout" | "no-route" | "other";

/** A protocol other than ZooKeeper's. `text` is readable text of no known protocol. */
export type ForeignProtocol = "http" | "tls" | "ssh" | "text";
