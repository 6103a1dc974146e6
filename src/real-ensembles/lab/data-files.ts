/** Generates the files in `dataDir/version-2`, so that a real server starts with a chosen zxid and epoch. */
import { adler32 } from "../data-directories/data-files/adler32.ts";
import { concat, int32, int64, setDataType, utf8, withLength } from "./jute.ts";

export interface Disk {
  readonly currentEpoch: number;
  readonly acceptedEpoch: number;
  /** The last zxid that the snapshot includes. */
  readonly snapshot: bigint;
  readonly log: readonly bigint[];
}

export function buildDataFiles({ currentEpoch, acceptedEpoch, snapshot, log }: Disk): Map<string, Uint8Array> {
  const files = new Map([
    ["currentEpoch", utf8(String(currentEpoch))],
    ["acceptedEpoch", utf8(String(acceptedEpoch))],
    // An empty snapshot is enough, because ZooKeeper takes the snapshot's zxid from the file name.
    [`snapshot.${snapshot.toString(16)}`, buildEmptySnapshot()],
  ]);
  if (log[0] !== undefined) files.set(`log.${log[0].toString(16)}`, buildTransactionLog(log));
  return files;
}

/** The size of a znode's StatPersisted. In an empty database, all these bytes are 0. */
const statBytes = 60;
/** The id of the access control list that allows everything (ReferenceCountedACLCache.OPEN_UNSAFE_ACL_ID). */
const openAcl = -1;

/** Follows FileSnap.serialize. */
function buildEmptySnapshot(): Uint8Array {
  const sessions = int32(0);
  const acls = int32(0);
  const nodes = ["", "/zookeeper", "/zookeeper/config", "/zookeeper/quota"].map((path) =>
    concat(withLength(path), withLength(""), int64(openAcl), new Uint8Array(statBytes)),
  );
  const end = withLength("/");
  const body = concat(utf8("ZKSN"), int32(2), int64(-1), sessions, acls, ...nodes, end);
  // Without a second "/" after the checksum, ZooKeeper ignores the snapshot and starts at zxid 0.
  return concat(body, int64(adler32(body)), end);
}

const logHeader = concat(utf8("ZKLG"), int32(2), int64(0));
const endOfRecord = utf8("B");

/** Follows FileTxnLog.append. Every transaction writes to the root znode, which always exists. */
function buildTransactionLog(zxids: readonly bigint[]): Uint8Array {
  const session = int64(1);
  const cxid = int32(0);
  const time = int64(0);
  const version = int32(0);
  const entries = zxids.map((zxid) => {
    const header = concat(session, cxid, int64(zxid), time, int32(setDataType));
    const record = concat(header, withLength("/"), withLength(""), version);
    return concat(int64(adler32(record)), withLength(record), endOfRecord);
  });
  return concat(logHeader, ...entries);
}
