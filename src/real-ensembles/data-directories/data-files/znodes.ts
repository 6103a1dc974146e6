/** Finds the znodes in the unpacked bytes of a snapshot (SerializeUtils.serializeSnapshot). */

export interface ZnodeWrite {
  readonly zxid: bigint;
  readonly timeMs: number;
}

const bytesOf = { header: 16, int: 4, long: 8, session: 12, stat: 60 } as const;
/** A znode's StatPersisted begins with czxid, mzxid, ctime and mtime. No step reads more than these. */
const viewBytes = 4 * bytesOf.long;
const timeOffset = 2 * bytesOf.long;

/** Each `yield` moves on by that many bytes, and gets the bytes at the new place. */
type Walk<Result = void> = Generator<number, Result, DataView>;

/** Reports the write that created each znode, and the one that last changed it. */
export async function readZnodeWrites(
  chunks: AsyncIterable<Uint8Array>,
  onWrite: (write: ZnodeWrite) => void,
): Promise<void> {
  const walk = walkSnapshot(onWrite);
  let at = walk.next().value ?? 0;
  let rest = new Uint8Array(0);
  for await (const chunk of chunks) {
    const bytes = new Uint8Array(rest.length + chunk.length);
    bytes.set(rest);
    bytes.set(chunk, rest.length);
    while (at + viewBytes <= bytes.length) {
      const step = walk.next(new DataView(bytes.buffer, at, viewBytes));
      if (step.done) return;
      at += step.value;
    }
    rest = bytes.subarray(at);
    at = Math.max(at - bytes.length, 0);
  }
}

function* walkSnapshot(onWrite: (write: ZnodeWrite) => void): Walk {
  const sessions = readLength(yield bytesOf.header);
  const aclLists = readLength(yield bytesOf.int + sessions * bytesOf.session);
  let path = yield* skipAclLists(aclLists);
  // The root has an empty path, and the path "/" ends the tree.
  while (readLength(path) !== 1) {
    const data = yield measureString(path);
    const stat = yield measureString(data) + bytesOf.long;
    // No write has created ZooKeeper's own znodes, and each server sets the time of /zookeeper/config itself.
    const isBuiltIn = stat.getBigUint64(0) === 0n;
    for (const at of isBuiltIn ? [] : [0, bytesOf.long])
      onWrite({ zxid: stat.getBigUint64(at), timeMs: Number(stat.getBigInt64(at + timeOffset)) });
    path = yield bytesOf.stat;
  }
}

/** Begins at the number of lists, and returns the bytes after the last. */
function* skipAclLists(count: number): Walk<DataView> {
  let next = yield bytesOf.int;
  for (let list = 0; list < count; list++) {
    const acls = readLength(yield bytesOf.long);
    next = yield bytesOf.int;
    for (let acl = 0; acl < acls; acl++) {
      const scheme = yield bytesOf.int;
      const id = yield measureString(scheme);
      next = yield measureString(id);
    }
  }
  return next;
}

/** Null has the length -1. */
function readLength(view: DataView): number {
  return Math.max(view.getInt32(0), 0);
}

function measureString(view: DataView): number {
  return bytesOf.int + readLength(view);
}
