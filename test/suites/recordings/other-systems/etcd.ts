/** Runs a scenario on etcd, and reads each member's role from its log. */
import { randomInt } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type PortBlock, reservePorts } from "../../../../src/real-ensembles/lab/node/ports.ts";
import { loopback, type Ports } from "../../../../src/real-ensembles/lab/server-config.ts";
import type { Tap } from "./network.ts";
import { type Run, type Scenario, type Situation, sidsOf } from "./situations.ts";
import { inTurn, Trial, until } from "./trial.ts";

interface Member {
  readonly ports: Ports;
  process?: ReturnType<Trial["spawn"]>;
  /** etcd's own id, in hex. */
  id?: string;
  /** Given out after the first election, whose winner is random. */
  sid?: number;
  leads: boolean;
  isReady: boolean;
}

const url = (port: number) => `http://${loopback}:${port}`;

export async function recordEtcd(situation: Situation): Promise<Run> {
  const { scenario } = situation;
  const trial = new Trial(situation);
  const ports = await reservePorts(sidsOf(scenario).length);
  const folder = mkdtempSync(join(tmpdir(), "zk-elect-etcd-"));
  try {
    const members = await inTurn(() => startMembers(trial, scenario, ports, folder));
    await until("etcd to start", () => members.every(({ isReady }) => isReady));
    // The leader checks its quorum once a second, so each fault must come at a random point of that second.
    await sleep(2000 + randomInt(1000));
    const leader = assignSids(trial, scenario, members);
    const stale = staleSids(scenario);
    if (stale.length === 0) return await trial.perform(0);

    trial.network.cut((a, b) => stale.includes(a) || stale.includes(b));
    const write = { method: "POST", body: JSON.stringify({ key: btoa("key"), value: btoa("value") }) };
    const response = await fetch(`${url(leader.ports.client)}/v3/kv/put`, write);
    if (!response.ok) throw new Error(`the write failed: ${await response.text()}`);
    return await trial.perform(0, async () => {
      // The held write is dropped only once the proxies have seen the leader's connections close.
      await until("the leader to end", () => leader.process?.signalCode !== null);
      await sleep(50);
      trial.network.heal();
    });
  } finally {
    await trial.dispose();
    ports.release();
    rmSync(folder, { recursive: true });
  }
}

async function startMembers(trial: Trial, scenario: Scenario, block: PortBlock, folder: string): Promise<Member[]> {
  const members = sidsOf(scenario).map((_, i): Member => ({ ports: block.portsOf(i), leads: false, isReady: false }));
  const cluster = members.map(({ ports }, index) => `m${index}=${url(ports.proxy.quorum)}`);
  for (const [index, member] of members.entries()) {
    const { client, quorum, proxy } = member.ports;
    await trial.network.forward(proxy.quorum, quorum, () => createTap(member, members));
    const flags = [
      `--name=m${index}`,
      `--data-dir=${join(folder, `m${index}`)}`,
      `--listen-client-urls=${url(client)}`,
      `--advertise-client-urls=${url(client)}`,
      `--listen-peer-urls=${url(quorum)}`,
      `--initial-advertise-peer-urls=${url(proxy.quorum)}`,
      `--initial-cluster=${cluster.join(",")}`,
      `--pre-vote=${scenario.raft?.preVote ?? true}`,
    ];
    member.process = trial.spawn("etcd", flags, (line) => readLogLine(trial, member, line));
    // Members on separate machines do not tick in step.
    await sleep(100 + randomInt(100));
  }
  return members;
}

function readLogLine(trial: Trial, member: Member, line: string): void {
  if (line.includes("ready to serve client requests")) member.isReady = true;
  const [, id, role] = /([\da-f]+) became ([\w-]+) at term/.exec(line) ?? [];
  if (id === undefined) return;
  member.id = id;
  if (member.leads === (role === "leader")) return;
  member.leads = !member.leads;
  if (member.sid !== undefined) trial.noteRole(member.sid, member.leads);
}

/** A member has one address for all its peers, so only a header tells who calls. */
function createTap(callee: Member, members: readonly Member[]): Tap {
  let callerId: string | undefined;
  return {
    onRequest(bytes) {
      callerId ??= /X-Server-From: (\w+)/.exec(bytes.toString("latin1"))?.[1];
    },
    ends() {
      const caller = members.find(({ id }) => id === callerId);
      return caller?.sid === undefined || callee.sid === undefined ? undefined : [caller.sid, callee.sid];
    },
  };
}

function assignSids(trial: Trial, scenario: Scenario, members: readonly Member[]): Member {
  const [leader, ...more] = members.filter(({ leads }) => leads);
  if (!leader || more.length > 0) throw new Error("etcd did not start with one leader");
  const others = sidsOf(scenario).filter((sid) => sid !== scenario.leader);
  for (const member of members) {
    member.sid = member === leader ? scenario.leader : others.shift();
    if (member.sid !== undefined && member.process) trial.processes.set(member.sid, member.process);
  }
  return leader;
}

function staleSids({ servers, leader }: Scenario): number[] {
  if (typeof servers === "number") return [];
  const newest = servers.find(({ sid }) => sid === leader)?.zxid;
  return servers.filter(({ zxid }) => zxid !== newest).map(({ sid }) => sid);
}
