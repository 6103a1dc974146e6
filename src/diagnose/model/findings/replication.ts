import type { Support } from "../../../trace/cluster/quorum.ts";
import type { StateReason } from "../../../trace/format/events.ts";
import type { ClientTls, ConnectCause } from "./connections.ts";

/** Elections and what follows them. */
export type ReplicationFinding =
  | {
      readonly kind: "no-quorum";
      readonly looking: readonly number[];
      readonly missing: readonly { readonly sid: number; readonly why: MissingCause }[];
      readonly support: Support;
      readonly ms: number;
      /** Those of whom no log tells that they do not serve, where they could be a quorum; else none. */
      readonly perhaps: readonly number[];
      /** Present where others run that are no members, and so have no vote; `isStatic`: members are what zoo.cfg says. */
      readonly voteless?: { readonly sids: readonly number[]; readonly isStatic: boolean };
      /** Of those that are missing, as above. */
      readonly unwalled?: true;
      /** Their ports for other servers, as far as these are shown. */
      readonly open?: readonly number[];
      readonly pinged?: "all" | "none";
    }
  /** LOOKING though there is a leader, or leading without a quorum while another one has it. */
  | {
      readonly kind: "left-out";
      readonly leader: number | null;
      readonly ms: number;
      /** Null where nothing tells. */
      readonly why: LeftOutCause | null;
    }
  /** Elected, but no quorum came to be synchronised: `synced` those that did, where the log says. */
  | {
      readonly kind: "never-synchronised";
      readonly synced: readonly number[] | null;
      readonly need: number;
      /** Servers that it does not hear, as another finding says. */
      readonly deaf: readonly number[];
      /** Those that came to follow it the last time, and were not synchronised when it gave up. */
      readonly late: readonly number[];
      /** Present where voters went over to another candidate as it was elected. */
      readonly deserted?: { readonly by: readonly number[]; readonly to: number };
    }
  /** A leader that lost its quorum of followers. */
  | {
      readonly kind: "quorum-lost";
      readonly synced: readonly number[] | null;
      readonly need: number;
      /** Whether it had dropped followers that did not acknowledge a write in time. */
      readonly late: boolean;
    }
  | {
      readonly kind: "cannot-follow";
      readonly leader: number | null;
      /** Its quorum port, where that cannot be reached and the log says which; else "". */
      readonly address: string;
      /** Present where the host name in it has another address for others. */
      readonly elsewhere?: { readonly name: string; readonly address: string };
      readonly cause: FollowCause;
      /** Whether one of them has newer data than the leader. */
      readonly newer: boolean;
      /** Whether server lines with 0.0.0.0 are among their configurations. */
      readonly wildcard: boolean;
      /** Whether they are observers, without which there may be a quorum. */
      readonly observes: boolean;
      readonly reason: string;
      /** Present where several were elected, and none of them could be reached; `ports`: where they were sought. */
      readonly elected?: readonly number[];
      readonly ports?: readonly number[];
    }
  /** A leader kept some followers and lost others, which went on without it: each group heard only itself. */
  | {
      readonly kind: "partition";
      /** null where nobody led yet. */
      readonly leader: number | null;
      readonly groups: readonly (readonly number[])[];
      /** Whether it is known that none of the groups is a quorum. */
      readonly halved: boolean;
    }
  /** A follower heard nothing from its leader for syncLimit ticks. */
  | {
      readonly kind: "leader-silent";
      readonly leader: number | null;
      /** Present where only observers lost it, and no election follows. */
      readonly observed?: true;
      /** Present where it lost all of its followers at once, as its own log shows. */
      readonly alone?: true;
      /** syncLimit, where a configuration has very few. */
      readonly ticks?: number;
    }
  /** A leader heard nothing from followers for syncLimit ticks: those it names, none where it names none. */
  | {
      readonly kind: "follower-silent";
      readonly followers: readonly number[];
      /** The addresses of those whose id the log does not tell. */
      readonly hosts: readonly string[];
      /** Whether connections ended, too, several at once. */
      readonly ended: boolean;
      /** Whether what did not come were acknowledgements of writes. */
      readonly late: boolean;
      /** Present where they had just come, and had not taken over the data: for that they have initLimit ticks. */
      readonly loading?: true;
      /** Whether nor did these hear anything from it: what stands between them is broken. */
      readonly mutual: boolean;
    }
  /** A follower that comes to the same leader again and again. */
  | {
      readonly kind: "follower-returns";
      readonly follower: number;
      /** Present where its own log shows it: why it left the last time, "" where that is left out. */
      readonly reason?: string;
    }
  | {
      readonly kind: "slow-disk";
      readonly longestMs: number;
      /** A leader that lost its quorum of followers meanwhile, and when. */
      readonly lost: { readonly leader: number; readonly at: string } | null;
    }
  /** It ended because it could not write; `full`: for lack of space; `problem` says it of all cases. */
  | {
      readonly kind: "disk-failed";
      readonly full: boolean;
      readonly problem: DiskProblem;
      readonly reason: string;
      /** Whether it did not end, and tries again and again. */
      readonly runs: boolean;
    }
  | { readonly kind: "ahead-of-leader"; readonly reason: string }
  | {
      readonly kind: "members-disagree";
      readonly stranger: number;
      readonly how: "sender" | "vote" | "target" | "leader";
    }
  /** It follows the leader, which does not have it in its list; `isStatic`: lists are what each zoo.cfg says. */
  | {
      readonly kind: "no-vote";
      readonly leader: number;
      readonly isStatic: boolean;
      /** Present if the server runs as an observer. */
      readonly observes?: true;
    }
  /** It observes, and the leader takes it for a voting member. */
  | { readonly kind: "observer-counted"; readonly leader: number }
  | {
      readonly kind: "repeated-elections";
      readonly elections: number;
      readonly withinMs: number;
      readonly triggers: readonly { readonly reason: StateReason; readonly times: number }[];
      readonly slowDisks: readonly number[];
    }
  | { readonly kind: "zxid-rollover" | "voter-left" }
  /** `probed`: it was restarted again and again since a liveness probe asks so; `variable`: by which its container allows them. */
  | {
      readonly kind: "command-blocked";
      readonly commands: readonly string[];
      readonly probed: boolean;
      readonly variable?: string;
    }
  /** Clients that do not authenticate, though they must; or that speak `plain` where TLS is wanted. */
  | { readonly kind: "client-refused"; readonly plain: boolean; readonly tls?: ClientTls }
  /** Clients at these addresses each want more connections than maxClientCnxns, the `limit`. */
  | { readonly kind: "too-many-connections"; readonly clients: readonly string[]; readonly limit: number };

/** Why a server has no part in an ensemble that has a leader. */
export type LeftOutCause =
  /** It last asked the others before that leader was elected, and does so again in so many ms. */
  | { readonly is: "waits"; readonly asksInMs: number }
  /** It calls servers that have been removed: its list of members is an old one. */
  | { readonly is: "old-list"; readonly removed: readonly number[] }
  /** It takes itself for the leader. */
  | { readonly is: "leads" }
  /** Those that have that leader answer with different rounds, as n.round in logs. */
  | { readonly is: "rounds"; readonly rounds: readonly { readonly sid: number; readonly round: number }[] }
  /** That leader has no quorum, as far as others are heard. */
  | { readonly is: "few"; readonly followers: readonly number[]; readonly unheard: readonly number[] };

/**
 * Why a server has no part in an election; `local`: it is called on the machine of the others, and refused there; `mute`: it takes
 * a connection of a server with a smaller id, which is to be called back, and does not; `unheard`: it runs, and hears those that
 * look, but they do not hear it.
 */
export type MissingCause = ConnectCause | "unresolved" | "tls" | "exited" | "silent" | "local" | "mute" | "unheard";

/**
 * Why a follower gave up before it was synchronised; `no-address`: it knows none of the leader; `closed`: the leader, or
 * what stands between, ended the connection; `gap`: some of the changes that the leader sends are missing.
 */
export type FollowCause =
  | "read-timeout"
  | "unreachable"
  | "leader-older"
  | "no-address"
  | "unresolved"
  | "closed"
  | "too-long"
  | "tls"
  | "gap"
  | "other";

/** Why it could not write. `sealed`: what is read-only is part of a container's image, or a ConfigMap; `gone`: the folder for its data is; `relative`: that depends on where the server is started; `unreadable`: it may not even read there. */
export type DiskProblem = "full" | "read-only" | "sealed" | "denied" | "unreadable" | "gone" | "relative" | "broken";
