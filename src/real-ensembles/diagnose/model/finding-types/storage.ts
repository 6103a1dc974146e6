export type StorageDetail =
  | {
      readonly kind: "data-hole";
      /** The last zxid before the missing writes, in hexadecimal. */
      readonly after: string;
      /** The last missing zxid. If it is the start of an epoch, the files do not show whether any write is missing. */
      readonly upTo: string;
      /** Present if ZooKeeper 3.9.4 and later refuse to load this data. */
      readonly stopsNewerReleases?: true;
    }
  | {
      readonly kind: "newest-data";
      /** The highest zxid of the directories that were read and load without a hole, in hexadecimal. */
      readonly zxid: string;
      /** The data directories that have this zxid. */
      readonly directories: readonly string[];
      /** The directories that do not load, or have a hole or no transaction log. They may have newer writes. */
      readonly incomplete: readonly string[];
      /** The directories that may have older writes that the newest data lacks. */
      readonly diverged: readonly string[];
      /** The directories of which no data was read. They may be empty, or unreadable and have newer writes. */
      readonly withoutData: readonly string[];
      /** The arguments with which `zk-elect explain` reads the same data. */
      readonly inputs: readonly string[];
    }
  | { readonly kind: "data-caveat"; readonly caveat: DataCaveat }
  /** These file systems are full. */
  | { readonly kind: "disk-full"; readonly hosts: readonly string[]; readonly mounts: readonly string[] }
  /** A server cannot vote, because its database is empty and `db.autocreate=false` is set. */
  | { readonly kind: "no-database" }
  | {
      readonly kind: "slow-disk";
      readonly longestMs: number;
      /** Set if a leader lost its quorum while the disk was slow. Gives that leader and the time. */
      readonly lost: { readonly leader: number; readonly at: string } | null;
    }
  /** A server could not write or read its files. `problem` gives the reason; `full` is true if the disk is full. */
  | {
      readonly kind: "disk-failed";
      readonly full: boolean;
      readonly problem: DiskProblem;
      readonly reason: string;
      /** Whether the server keeps running after the disk error and retries, instead of exiting. */
      readonly runs: boolean;
      /** Present if the error ended a thread, and the log shows neither an exit nor that the server ran on. */
      readonly thread?: true;
    }
  /**
   * A server was busy for a long time, and could not take part in the ensemble.
   * - `ms`: how long the server was busy
   * - `dataMs`: its longest load or save of data, in ms, or null if none was logged
   * - `left`: true if the delay came between the end of its leader or follower role and the next election
   */
  | { readonly kind: "standstill"; readonly ms: number; readonly dataMs: number | null; readonly left: boolean }
  | {
      readonly kind: "database";
      readonly problem: DatabaseProblem;
      readonly reason: string;
      /** The id of the leader at the end of the logs, if the server does not serve. */
      readonly leader?: number;
      /** Present if the server is standalone, so that no other server has its data. */
      readonly alone?: true;
      /** The names of the transaction logs that have 0 bytes. */
      readonly empty?: readonly string[];
      /** Present if the empty file is the last transaction log. ZooKeeper 3.9.3 and later delete that file, and start. */
      readonly isLastLog?: true;
      /** Present if the problem exists only if the given folders are arranged as on the server. */
      readonly assumesLayout?: true;
    };

/**
 * - `skipped-snapshot`: a snapshot is damaged or incomplete, so the server skips it
 * - `unread-records`: a transaction log is damaged in the middle, and the server ignores the rest of it
 * - `no-logs`: there is a snapshot, but no transaction log
 * - `suffix`: the server loads a file such as `log.1.bak`
 * - `long-record`: a transaction is longer than the default of jute.maxbuffer
 * - `temporary-epoch`: the epoch comes from currentEpoch.tmp
 * - `updating-epoch`: the file updatingEpoch lets ZooKeeper 3.4 start
 */
export type DataCaveat =
  | ("skipped-snapshot" | "unread-records" | "no-logs" | "suffix")
  | ("long-record" | "temporary-epoch" | "updating-epoch");

/**
 * Why a server cannot use its files.
 * - `sealed`: the files are in a read-only image or ConfigMap
 * - `denied`: the server has no write permission
 * - `unreadable`: the server has no read permission
 * - `gone`: the data folder is missing
 * - `relative`: the data folder has a relative path
 */
export type DiskProblem = "full" | "read-only" | "sealed" | "denied" | "unreadable" | "gone" | "relative" | "broken";

/** The kind of problem in a server's epoch files, snapshots or transaction logs. */
export type DatabaseProblem =
  /** The server starts, but its next epoch is too large to fit into a zxid. */
  | "epoch-large"
  | ("current-epoch" | "accepted-epoch" | "no-snapshot" | "cut-short" | "too-long" | "newer")
  /** `mixed-up` means that files are in the wrong folder: transaction logs in dataDir, or snapshots in dataLogDir. */
  | ("mixed-up" | "other")
  /**
   * A damaged transaction log, snapshot or epoch file. `inconsistent` means that the log does not match the snapshot.
   */
  | ("log" | "snapshot" | "epoch-file" | "inconsistent")
  /**
   * The transaction log cannot be truncated to match the leader's (`uncut`), or some transactions are missing from it
   * (`gap`).
   */
  | ("uncut" | "gap");
