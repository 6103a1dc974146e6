/** Follows each single write through a trace, as an independent check of the strips on the HTML page. */

const listZxids = (first, last) => Array.from({ length: Number(last - first) + 1 }, (_, at) => first + BigInt(at));
const listRanges = (ranges = []) => ranges.flatMap(([first, last]) => listZxids(BigInt(first), BigInt(last)));
const listLast = ({ zxid, count }) => listZxids(BigInt(zxid) - BigInt(count - 1), BigInt(zxid));

/**
 * Without a `log`, a server has every write up to its zxid that any server has, apart from those that its epoch left out.
 * A server that has joined an epoch, and has no write of it, shows after which write that epoch began.
 */
function listInitialLogs({ servers }) {
  const isLeftOut = (zxid, server) =>
    servers.some((other) => {
      const start = BigInt(other.epoch) << 32n;
      const after = BigInt(other.zxid);
      return after < start && start < BigInt(server.zxid) && after < zxid && zxid < start;
    });
  const sharedUpTo = ({ zxid, log }) => (log ? BigInt(log[0] ?? 1) - 1n : BigInt(zxid));
  const shared = new Set(servers.map(sharedUpTo).flatMap((last) => listZxids(((last >> 32n) << 32n) + 1n, last)));
  return new Map(
    servers.map((server) => {
      const own = (server.log ?? []).map(BigInt);
      return [
        server.sid,
        [...[...shared].filter((zxid) => zxid <= sharedUpTo(server) && !isLeftOut(zxid, server)), ...own],
      ];
    }),
  );
}

/**
 * Returns each server's zxids after a trace line, in the order of the header, and the zxids that the trace has
 * proposed and committed so far.
 *
 * @param {readonly object[]} lines the trace, starting with its header
 * @param {number} until the last line to apply; the header is line 1
 */
export function expectedWritesAt(lines, until) {
  const logs = listInitialLogs(lines[0].cluster);
  const proposed = new Set();
  const committed = new Set();
  /** Two leaders have proposed different writes with these zxids. */
  const reused = new Set();
  /** The log that a learner will have once it has saved what its leader sent. */
  const unsaved = new Map();
  const add = (sid, zxids) => logs.set(sid, [...new Set([...logs.get(sid), ...zxids])]);
  const keep = (sid, isKept) => logs.set(sid, logs.get(sid).filter(isKept));
  const save = (sid) => {
    if (unsaved.has(sid)) logs.set(sid, unsaved.get(sid));
    unsaved.delete(sid);
  };
  const handlers = {
    step: ({ action }) => action.wipe?.map((sid) => logs.set(sid, [])),
    epoch: ({ sid }) => save(sid),
    logged: (line) => add(line.sid, listLast(line)),
    propose(line) {
      add(line.sid, listLast(line));
      for (const zxid of listLast(line)) (proposed.has(zxid) ? reused : proposed).add(zxid);
    },
    commit: (line) => listLast(line).map((zxid) => committed.add(zxid)),
    state({ sid, zxid }) {
      if (zxid !== undefined) keep(sid, (one) => one <= BigInt(zxid));
      unsaved.delete(sid);
    },
    phase({ sid, phase, detail: { leader, mode, discarded, inTree, received } }) {
      if (phase === "broadcast") save(sid);
      if (phase === "broadcast" && sid === leader) for (const zxid of logs.get(sid)) committed.add(zxid);
      if (!mode) return;
      const dropped = new Set([...listRanges(discarded), ...listRanges(inTree)]);
      if (mode === "TRUNC") keep(sid, (zxid) => !dropped.has(zxid));
      unsaved.set(sid, [...logs.get(sid).filter((zxid) => !dropped.has(zxid)), ...listRanges(received)]);
    },
  };
  for (const line of lines.slice(1, until)) handlers[line.type]?.(line);
  return { logs: [...logs.values()].map((log) => log.toSorted((a, b) => Number(a - b))), proposed, committed, reused };
}
