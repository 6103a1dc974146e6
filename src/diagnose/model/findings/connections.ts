import type { QuorumState } from "./quorum-state.ts";

/** Findings about connections between servers. */
export type ConnectionFinding =
  | {
      readonly kind: "unreachable";
      readonly peer: number;
      /** All servers that cannot be reached for this reason. `peer` is the first. */
      readonly peers: readonly number[];
      readonly address: string;
      readonly cause: ConnectCause;
      /** Whether the peer's own log shows that it was running the whole time. */
      readonly peerRuns: boolean;
      /**
       * The address that `peer` listens on, if the callers resolved its name to a different address. Otherwise null.
       */
      readonly movedTo: string | null;
      /** The port that `peer` listens on. Present if the callers use a different port. */
      readonly port?: number;
      /**
       * Present if `peer` logs that it listens on exactly the address that refuses connections. A proxy or similar is
       * then refusing them.
       */
      readonly fronted?: true;
      /**
       * Present if the servers in `by` do not connect back to those in `sids`, which suggests that they have an old
       * address.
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
      /** All servers whose names do not resolve; `hosts` has those names. `peer` and `host` are the first. */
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
       * All servers to which a TLS connection fails. Empty if this server is the one that rejects connections. `peer`
       * is the first.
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
      /** Whether the peer received this server's votes during that time. */
      readonly isHeard: boolean;
      readonly longestWaitMs: number;
    }
  /**
   * A server stopped or never ran, while the others continue. `since` is the timestamp at which it was first missed, or
   * null if it never appears.
   */
  | {
      readonly kind: "server-down";
      readonly since: string | null;
      /**
       * The timestamp at which peers last failed to reach the server, if the logs have only warnings and cannot show
       * its return. Null if it is missing until the end.
       */
      readonly until: string | null;
      readonly standing: QuorumState;
    }
  /**
   * A server uses 0.0.0.0 as its own election address. `peer` is a server that never connects back to it, or null if
   * the finding is only from a configuration.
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
   * sender: another protocol, a server of 3.6 or later with multiAddress.enabled (`newer`), a server of 3.4.6 or later
   * that connects to an older one (`much-newer`), or a server with an IPv6 address (`ipv6`). It is null if unknown.
   */
  | {
      readonly kind: "bad-greeting";
      readonly version: string | null;
      readonly speaks: ForeignProtocol | "newer" | "much-newer" | "ipv6" | null;
    };

/** A certificate that other servers reject. */
export interface Certificate {
  /** The servers that own the certificate; `by` has those that reject it. Either list is empty if unknown. */
  readonly of: readonly number[];
  readonly by: readonly number[];
  /**
   * The expiry date, such as "2026-12-19"; `begins` is the start date. Each is null unless it is the problem and the
   * log shows it.
   */
  readonly ends: string | null;
  readonly begins: string | null;
}

/** Why TLS with clients fails. */
export interface ClientTls {
  readonly problem: TlsProblem;
  /** The side that rejects the other side's certificate. */
  readonly by: "server" | "client";
  /** The expiry date; `begins` is the start date. Each is null unless it is the problem and the log shows it. */
  readonly ends: string | null;
  readonly begins: string | null;
  /** The innermost exception, or null if the log has none. */
  readonly reason: string | null;
}

/**
 * Why a TLS connection fails:
 * - `plain`: the other side does not use TLS; `version`: there is no common protocol version or cipher
 * - `untrusted`: a certificate is not trusted; `name`: it is for another host; `time`: it is not currently valid
 * - `missing`: no certificate was presented; `refused`: the other side rejected it, and only that side logs why
 */
export type TlsProblem = "plain" | "untrusted" | "refused" | "name" | "time" | "version" | "missing" | "other";

/** Why a connection could not be opened. `other` is also used if the log gives no reason. */
export type ConnectCause = "refused" | "timeout" | "no-route" | "other";

/** A protocol other than ZooKeeper's. `text` is readable text of no known protocol. */
export type ForeignProtocol = "http" | "tls" | "ssh" | "text";
