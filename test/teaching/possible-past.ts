/** What Zab guarantees about the servers' disks at any moment. It uses none of the program's code. */

export interface ServerAtStart {
  readonly sid: number;
  readonly epoch: number;
  readonly zxid: bigint | string;
  readonly role?: string;
}

const epochIn = (zxid: bigint | string) => Number(BigInt(zxid) >> 32n);

/** Returns why no ensemble can reach this state, or an empty list. `leader` leads in this state. */
export function listBrokenLaws(servers: readonly ServerAtStart[], leader?: number | null): string[] {
  const broken: string[] = [];
  const leading = servers.find(({ sid }) => sid === leader);
  if (leading?.epoch === 0) broken.push(`S${leader} leads in epoch 0`);
  for (const { sid, epoch, zxid } of servers) {
    if (epoch === 0 && BigInt(zxid) > 0n) broken.push(`S${sid} has writes, but has never had a leader`);
    if (epoch < epochIn(zxid)) broken.push(`S${sid} has a write of an epoch that it has not joined`);
    if (leading && (epoch > leading.epoch || BigInt(zxid) > BigInt(leading.zxid))) {
      broken.push(`S${sid} is ahead of its leader`);
    }
  }

  const voters = servers.filter(({ role }) => role !== "observer");
  for (const epoch of new Set(voters.map((server) => server.epoch))) {
    if (!voters.some((candidate) => couldHaveLed(candidate, epoch, voters))) broken.push(`nobody led epoch ${epoch}`);
  }
  return broken;
}

function couldHaveLed(candidate: ServerAtStart, epoch: number, voters: readonly ServerAtStart[]): boolean {
  const isQuorum = (some: readonly ServerAtStart[]) => 2 * some.length > voters.length;
  if (candidate.epoch !== epoch) return false;
  if (isQuorum(voters.filter((one) => one.epoch >= epoch))) return true;

  // Without a quorum in its epoch, the leader has written nothing, so those that joined it have its old last write.
  const last = BigInt(candidate.zxid);
  const joined = voters.filter((one) => one.epoch === epoch);
  if (epochIn(last) === epoch || joined.some(({ zxid }) => BigInt(zxid) !== last)) return false;
  return isQuorum(voters.filter((one) => one.epoch >= epoch || BigInt(one.zxid) <= last));
}
