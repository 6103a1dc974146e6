/** Computes a server's state directly from a trace, as an independent check of the servers on the HTML page. */

/**
 * Returns the expected state of a server after a given trace line.
 *
 * @param {readonly object[]} lines the trace, starting with its header
 * @param {number} sid
 * @param {number} until the last line to apply; the header is line 1
 * @returns {{ leads: boolean, text: RegExp | undefined }} `text` is the English label, for ZooKeeper traces only
 */
export function expectedStateAt(lines, sid, until) {
  const [{ cluster, protocol }] = lines;
  const starts = lines.some((line) => line.type === "state" && line.sid === sid && line.from === "DOWN");
  const firstState = lines.find((line) => line.type === "state" && line.sid === sid);
  const { role } = cluster.servers.find((server) => server.sid === sid);
  const isUp = firstState ? firstState.from !== "DOWN" : !starts && (cluster.leader ?? null) !== null;
  const server = {
    state: isUp && !(cluster.down ?? []).includes(sid) ? initialState(cluster, sid, role) : "off",
    ...{ vote: undefined, serves: true, isPaused: false, leader: cluster.leader },
  };
  for (const line of lines.slice(1, until)) {
    if (line.type === "step") {
      if (line.action.pause?.includes(sid)) server.isPaused = true;
      if (line.action.resume?.includes(sid)) server.isPaused = false;
    }
    if (line.sid !== sid) continue;
    if (line.type === "state") {
      server.state = line.to === "DOWN" ? (line.reason === "crash" ? "down" : "off") : line.to;
      if (line.to === "DOWN") server.isPaused = false;
      if (line.to === "LOOKING") Object.assign(server, { vote: undefined, serves: false });
    } else if (line.type === "vote") server.vote = line.vote;
    else if (line.type === "decide") server.leader = line.leader;
    else if (line.type === "phase" && line.phase === "broadcast") server.serves = true;
  }
  const leads = server.state === "LEADING" && !server.isPaused;
  if (protocol !== "zookeeper") return { leads, text: undefined };
  const text = textOf(server, role);
  const last = lines[until - 1];
  // With member lists, each step has one row, which shows states and no votes.
  const isEndRow = last?.type === "settled" && cluster.servers[0].members !== undefined;
  const mayShowState = server.state === "LOOKING" && isEndRow;
  return { leads, text: mayShowState ? new RegExp(`${text.source}|^LOOKING$`) : text };
}

function initialState({ leader }, sid, role) {
  if (leader === sid) return "LEADING";
  return role === "observer" ? "OBSERVING" : "FOLLOWING";
}

function textOf({ state, vote, serves, isPaused, leader }, role) {
  if (isPaused) return /^paused$/;
  if (state === "LEADING") return serves ? /^LEADING$/ : /^\(LEADING\)$/;
  if (state === "FOLLOWING") return new RegExp(`^FOLLOWING( S${leader})?$`);
  if (state === "OBSERVING") return /^OBSERVING$/;
  if (state !== "LOOKING") return new RegExp(`^${state}$`);
  if (!vote || role === "observer") return /^LOOKING$/;
  const zxid = BigInt(vote.zxid);
  return new RegExp(`^\\(${vote.leader}, (${zxid >> 32n}:)?${zxid & 0xffff_ffffn}(, e${vote.peerEpoch})?\\)$`);
}
