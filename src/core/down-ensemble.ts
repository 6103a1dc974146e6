import type { Language } from "./messages/languages.ts";
import type { Block } from "./render/document.ts";
import type { ZxidRange } from "./trace/format/events.ts";

/** What `explain` adds if the cluster was read from data directories, and no flag has changed it. */
export interface DownEnsemble {
  /** @param input the arguments that open the directories again */
  render(input: readonly string[] | undefined, language: Language, program?: string): Block[];
  summarize(language: Language, program?: string): string[];
  quorums(): readonly FirstQuorum[];
}

/** What happens if these servers are the first to start. */
export interface FirstQuorum {
  /**
   * A smallest quorum. With more than five voters, these are instead all servers that would vote for `leader`, and any
   * quorum of them that includes `leader` has this result.
   */
  readonly servers: readonly number[];
  readonly leader: number;
  /** The writes that another disk has and the leader lacks, as ranges `[first, last]`. */
  readonly lacks: readonly ZxidRange[];
  /**
   * True if the leader may lack more writes of these disks: a disk or its logs were not read, a snapshot hides which
   * writes a server has, or two servers have different writes with the same zxid.
   */
  readonly mayLackMore: boolean;
  /** What the other fields take for granted. */
  readonly assumes: readonly Assumption[];
  /** True if the leader's own data has a hole. It then serves without those writes, and its followers do not notice. */
  readonly hasHole: boolean;
  /** True whenever the leader lacks writes, or may lack some. Disks never show that no client was told of a write. */
  readonly mayBeAcknowledged: boolean;
  /** The servers that may delete writes when they join this leader. A write in a server's snapshot can stay. */
  readonly deletedBy: readonly number[];
  /** The servers that have such writes, but reject the leader's lower epoch. They may join after later elections. */
  readonly cannotJoin: readonly number[];
}

/**
 * - `all-voters-given`: no member list was given, so each directory counts as one voter
 * - `snapshots-agree`: servers that logged the same transaction agree on the older writes in their snapshots
 */
export type Assumption = "all-voters-given" | "snapshots-agree";
