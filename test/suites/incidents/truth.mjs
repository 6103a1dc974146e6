// What really happened in a run, at its end or at an earlier time.

const intervalLists = ["down", "paused", "cut", "slow", "full", "noWrites", "notServing", "leaders"];

/** The truth as it would have been recorded if the run had ended at `endMs`. An interval that lasts is `isOpen`. */
export function truthUntil(recorded, endMs) {
  const truth = { ...recorded, end: endMs };
  for (const list of intervalLists) {
    truth[list] = (recorded[list] ?? [])
      .filter(({ from }) => from <= endMs)
      .map((one) => (one.to === null || one.to > endMs ? { ...one, isOpen: true, to: endMs } : one));
  }
  if (endMs >= recorded.end) return truth;
  const servers = recorded.final.servers.map(({ sid }) => ({ sid, mode: findMode(truth, sid) }));
  return { ...truth, final: { leader: servers.findLast(({ mode }) => mode === "leader")?.sid ?? null, servers } };
}

function findMode({ plan, down, paused, noWrites, notServing, leaders }, sid) {
  const isIn = (list) => list.some((one) => one.sid === sid && one.isOpen);
  if (isIn(down)) return "down";
  if (isIn(paused)) return "paused";
  // A server's probe may need a second for a new session. But if a bare quorum runs, a write proves that all of it serves.
  const isBare = plan.size - down.filter(({ isOpen }) => isOpen).length === Math.floor(plan.size / 2) + 1;
  const isProven = isBare && !plan.observers && !noWrites.some(({ isOpen }) => isOpen);
  if (isIn(notServing) && !isProven) return "not-serving";
  if (isIn(leaders)) return "leader";
  return plan.observers?.includes(sid) ? "observer" : "follower";
}

export const modeOf = (truth, sid) => truth.final.servers.find((one) => one.sid === sid)?.mode;

export const serves = (truth, sid) => ["leader", "follower", "observer"].includes(modeOf(truth, sid));

/** Whether the ensemble would lose its quorum without this server. */
export function isNeeded(truth, sid) {
  const voters = truth.final.servers.map((one) => one.sid).filter((one) => !truth.plan.observers?.includes(one));
  const serving = voters.filter((voter) => serves(truth, voter));
  return serving.includes(sid) && serving.length === Math.floor(voters.length / 2) + 1;
}

/** The pauses and the lost links. No log shows one until syncLimit is over. */
export const silencesOf = ({ paused, cut }) => [...paused, ...cut.filter(({ port }) => port !== "election")];

export const hadSplitBrain = ({ faults }) => faults.some(({ kind }) => kind === "split-brain");
