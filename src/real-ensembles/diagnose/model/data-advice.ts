/**
 * What the fix of a finding does with the servers' data.
 * - `replace`: empties the finding's servers, which then get the leader's data
 * - `rebuild`: gives every server the data of the server `source`. If `source` is null, the user chooses.
 * - `restore`: uses a backup or another old copy
 * - `compare`: removes nothing. If `newest` is set, the user may rebuild from that disk after reading the damaged logs.
 */
export type DataAdvice =
  | { readonly action: "replace" }
  | { readonly action: "rebuild"; readonly source: number | null }
  | { readonly action: "restore"; readonly lost: LostData }
  | { readonly action: "compare"; readonly why: ReasonToKeep; readonly newest?: SoundDisk };

/** The server with the newest data that loads, and its last zxid. */
export interface SoundDisk {
  readonly sid: number;
  readonly zxid: string;
}

/** A server that may have the data to keep. */
export interface Copy {
  readonly sid: number;
  /** The last zxid that the input shows. A running server does not log its zxid, so it may have more. */
  readonly zxid: string | null;
}

/** A data directory with writes that no sound directory is shown to have, and that are not shown to be abandoned. */
export interface OnlyCopy {
  /** Empty if the directory's myid file was not given. */
  readonly sids: readonly number[];
  readonly directory: string;
  /** The last write that a sound directory is shown to have too. Null if there is none. */
  readonly after: string | null;
  /** The last write in the files. Null if the end of a transaction log cannot be read. */
  readonly upTo: string | null;
  /** Present if a sound directory has different writes under the same zxids. */
  readonly reusesZxids?: true;
}

/** A transaction log that stops its server's start. */
export interface DamagedLog {
  /** Empty if the input does not identify the server. */
  readonly sids: readonly number[];
  /** Null if the server's data directory was not given. */
  readonly file: string | null;
  /** The zxid at which the repaired file must end. Null if the end of the file was not read. */
  readonly lastZxid: string | null;
}

/** The data of the whole `ensemble`, the data of a standalone `server`, or only a transaction `log` of such a server. */
export type LostData = "ensemble" | "server" | "log";

/**
 * Why a server's data is not replaced.
 * - `unproven`: the input shows neither known damage nor a majority that disagrees with the server
 * - `alone`: the server is standalone
 * - `leads`: the server is the leader
 * - `needed`: the other servers are no quorum at the moment
 * - `others-unsound`: the leader, or too many servers, may have damaged or incomplete data
 * - `has-more`: the server's files may have writes that the other servers lack
 * - `maybe-rebuilt`: the ensemble may have been rebuilt since the loss, but the log that would show it is missing
 */
export type ReasonToKeep = "unproven" | "alone" | "leads" | "needed" | "others-unsound" | "has-more" | "maybe-rebuilt";

export const defaultDataAdvice: DataAdvice = { action: "compare", why: "unproven" };
