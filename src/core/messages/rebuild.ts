/** The facts about the servers' files that the steps of a rebuild print. */
export interface DataFound {
  /** The highest number in the epoch files that were read. Absent if there are none, or if one is unreadable. */
  readonly highestEpoch?: number;
  /** The epoch to write instead, if the data has a higher epoch than every acceptedEpoch file that was read. */
  readonly safeEpoch?: number;
  readonly folders: readonly DataFolders[];
}

/** Configuration files that name the same folders. */
export interface DataFolders {
  readonly files: readonly string[];
  /** `dataDir=…`, and `dataLogDir=…` if that is set. */
  readonly settings: readonly string[];
}

/** Separates the settings that all configuration files have, so that a step can name them once. */
export function splitFolders(all: readonly DataFolders[]): { common: string[]; others: DataFolders[] } {
  const isCommon = (setting: string) => all.every(({ settings }) => settings.includes(setting));
  const others = all.map(({ files, settings }) => ({ files, settings: settings.filter((one) => !isCommon(one)) }));
  return {
    common: all[0]?.settings.filter(isCommon) ?? [],
    others: others.filter(({ settings }) => settings.length > 0),
  };
}

export interface Rebuild {
  /** The name of the server whose data is kept. Undefined if an earlier step lets the user choose the source. */
  readonly source?: string | undefined;
  /** The name of the possible sources whose damaged log an earlier step has repaired in a copy. */
  readonly repaired?: string | undefined;
  /** A step to take while the servers are stopped. */
  readonly change?: string | undefined;
  /** Says which files of the source are not to be copied. */
  readonly leaveOut?: string | undefined;
  readonly found?: DataFound | undefined;
}

/** Debian's packages have this class, but not the script zkTxnLogToolkit.sh that runs it. */
export const logToolClass = "org.apache.zookeeper.server.persistence.TxnLogToolkit";

/** A block with the steps lists these as its commands, so that they are not wrapped. */
export const checksumCommands = { posix: "cksum *", powerShell: "Get-FileHash *" };
