import type { QuorumState } from "./quorum-state.ts";

/** Connections. */
export type ConnectionFinding =
  | {
      readonly kind: "unreachable";
      readonly peer: number;
      /** All that cannot be reached so; `peer` is the first. */
      readonly peers: readonly number[];
      readonly address: string;
      readonly cause: ConnectCause;
      /** Whether its own log shows that the peer ran all the while. */
      readonly peerRuns: boolean;
      /** Where `peer` listens by its own log, if its name had another address for those that call it; else null. */
      readonly movedTo: string | null;
      /** Present where `peer` listens on that port, and these call another one. */
      readonly port?: number;
      /** Present where `peer` listens on that very address, and is refused there: it is that of something before it. */
      readonly fronted?: true;
      /** Present where others do not call these back, as those do that have an old address: who waits, and for whom. */
      readonly uncalled?: { readonly sids: readonly number[]; readonly by: readonly number[] };
      /** Present where the firewalls of these are shown to be off, and where all or none of them answer a ping. */
      readonly unwalled?: true;
      /** Their ports for other servers, as far as these are shown. */
      readonly open?: readonly number[];
      readonly pinged?: "all" | "none";
      readonly standing: QuorumState;
    }
  | {
      readonly kind: "unresolved";
      readonly peer: number | null;
      readonly host: string;
      /** All whose names do not resolve, and those names; `peer` and `host` are the first. */
      readonly peers: readonly number[];
      readonly hosts: readonly string[];
      /** Whether it is the name server that did not answer, so that the names may be right. */
      readonly unanswered: boolean;
      readonly standing: QuorumState;
    }
  | {
      readonly kind: "tls";
      readonly peer: number | null;
      /** All to which it cannot open one, none where it refuses one itself; `peer` is the first. */
      readonly peers: readonly number[];
      readonly address: string;
      readonly problem: TlsProblem;
      /** Null where it is no certificate that is wrong. */
      readonly certificate: Certificate | null;
      readonly standing: QuorumState;
    }
  /** It heard nothing from a peer that was up; `mutual`: nor that from it. */
  | {
      readonly kind: "one-way";
      readonly peer: number;
      /** All of whom it hears nothing; `peer` is the first. */
      readonly peers: readonly number[];
      readonly mutual: boolean;
      /** For how long at a stretch; null where it never heard it while it looked. */
      readonly silentMs: number | null;
      /** Whether the peer heard it meanwhile. */
      readonly isHeard: boolean;
      readonly longestWaitMs: number;
    }
  /** It ended, or was never there, and the others go on: `since` its last sign of life, by its own timestamp. */
  | {
      readonly kind: "server-down";
      readonly since: string | null;
      /** When it was last missed, where logs without INFO lines do not show whether it is back; null where it is gone to the end. */
      readonly until: string | null;
      readonly standing: QuorumState;
    }
  /** 0.0.0.0 as its own election address; `peer` drops its connections, or null where only the address is seen. */
  | {
      readonly kind: "wildcard-address";
      readonly peer: number | null;
      /** All whose connections it drops; `peer` is the first. */
      readonly peers: readonly number[];
      readonly proven: boolean;
    }
  /**
   * `speaks`: what that version shows to be spoken instead, `newer` a server of 3.6 or later with multiAddress.enabled,
   * `much-newer` one of 3.4.6 or later to one before, `ipv6` an address that it cannot read; null where it is none that is known.
   */
  | {
      readonly kind: "bad-greeting";
      readonly version: string | null;
      readonly speaks: ForeignProtocol | "newer" | "much-newer" | "ipv6" | null;
    };

/** A certificate that others do not accept. */
export interface Certificate {
  /** Whose it is, and who refuses it, as far as it is shown. */
  readonly of: readonly number[];
  readonly by: readonly number[];
  /** The day on which it ended, or from which it is valid: "2026-12-19"; null where that is not what is wrong, or not said. */
  readonly ends: string | null;
  readonly begins: string | null;
}

/** Why TLS with clients fails. */
export interface ClientTls {
  readonly problem: TlsProblem;
  /** Who does not accept what the other one shows. */
  readonly by: "server" | "client";
  /** As of {@link Certificate}. */
  readonly ends: string | null;
  readonly begins: string | null;
  /** The innermost exception; null where the log has none. */
  readonly reason: string | null;
}

/**
 * `plain`: the other speaks no TLS; `untrusted`: one does not trust the certificate of the other; `name`: it is for another
 * host; `refused`: so says the other, which alone knows why; `time`: it is not valid now; `version`: no protocol or cipher that both know;
 * `missing`: it shows none.
 */
export type TlsProblem = "plain" | "untrusted" | "refused" | "name" | "time" | "version" | "missing" | "other";

/** Why a connection could not be opened. `other` also stands for a log that gives no reason. */
export type ConnectCause = "refused" | "timeout" | "no-route" | "other";

/** `text`: letters, which are no protocol that is known here. */
export type ForeignProtocol = "http" | "tls" | "ssh" | "text";
