/** What machines show of the servers on them: no process, a wrong address, a unit that cannot keep one up. */

import { ascending } from "../trace/cluster/sids.ts";
import { groupBy } from "../trace/view/group-by.ts";
import { type Case, configured } from "./facts/facts.ts";
import { electionPorts, hostsOf, isOneHost, serversAt, serves } from "./facts/hosts.ts";
import type { Finding } from "./model/finding.ts";
import { listeningFindings, unpublishedFindings } from "./port-findings.ts";
import { firewallFindings } from "./rules/network/firewalled.ts";

export function machineFindings(about: Case): Finding[] {
  return [
    ...addressFindings(about),
    ...unitFindings(about),
    ...diskFindings(about),
    ...pauseFindings(about),
    ...firewallFindings(about),
    ...listeningFindings(about),
    ...processFindings(about),
    ...unpublishedFindings(about),
  ];
}

/** So many are an ensemble: hosts without a server beside them are there for something else. */
const isEnsemble = (running: number) => running >= 3 && running % 2 === 1;

function processFindings(about: Case): Finding[] {
  const { processes } = about.machines;
  const absent = processes
    .filter(({ isRunning }) => !isRunning)
    .map((one) => ({ ...one, sids: serversAt(one.host, about) }));
  const running = processes.length - absent.length;
  const isListed = about.configs.some(({ servers }) => servers.size > 0) && !isOneHost(about);
  const told = absent.filter(({ host, sids }) => {
    if (serves(host, sids, about)) return false;
    return isListed && host !== "" ? sids.length > 0 : !isEnsemble(running);
  });
  if (told.length === 0) return [];
  const sids = ascending(new Set(told.flatMap((one) => one.sids)));
  const evidence = told.map((one) => one.evidence);
  return [configured("error", sids, evidence, { kind: "not-running", hosts: hostsOf(told) })];
}

/** Whether a server is shown to run on a host: by its process, or by the ports at which it listens. */
export function runsAt(host: string, about: Case): boolean {
  const { processes, listings } = about.machines;
  const ports = electionPorts(serversAt(host, about), about);
  return (
    processes.some((one) => one.host === host && one.isRunning) ||
    listings.some((one) => one.host === host && one.listeners.some(({ port }) => ports.includes(port)))
  );
}

const ofNetwork = /^(?:10|192\.168|172\.(?:1[6-9]|2\d|3[01]))\./;

/** Machines that have another address than the one at which others look for them. */
function addressFindings(about: Case): Finding[] {
  const { addresses } = about.machines;
  const own = addresses.filter(({ host, name }) => host !== "" && host === name);
  const isWrong = (name: string, address: string) =>
    own.some(({ host }) => host === name) && !own.some((one) => one.host === name && one.address === address);
  const called = about.logs.flatMap((log) =>
    [...log.unreachable.values()].flatMap(({ address, seen }) => {
      const [, name = "", number = ""] = /^([^/]+)\/([\d.]+):\d+$/.exec(address) ?? [];
      return isWrong(name, number) ? [{ name, address: number, evidence: seen.first }] : [];
    }),
  );
  // A public address of the cloud is none of the machine's own, and right all the same.
  const listed = addresses.filter(
    ({ host, name, address }) => host !== name && ofNetwork.test(address) && isWrong(name, address),
  );
  const wrong = [...listed, ...called].filter(({ name }) => !serves(name, serversAt(name, about), about));
  return groupBy(wrong, ({ name }) => name).map((group): Finding => {
    const [{ name, address }] = group;
    const mine = own.filter(({ host }) => host === name);
    const peers = serversAt(name, about);
    const evidence = [...group.map((one) => one.evidence), ...mine.map((one) => one.evidence)];
    const detail = {
      kind: "other-address",
      name,
      called: address,
      own: mine.map((one) => one.address),
      peers,
    } as const;
    return configured("error", peers, evidence, detail);
  });
}

function unitFindings({ machines, answers }: Case): Finding[] {
  if (answers.some(({ mode }) => mode === "leader" || mode === "follower")) return [];
  const wrong = machines.units.filter(({ returns }) => returns);
  return groupBy(wrong, ({ by }) => by).map((group) => {
    const evidence = group.map((one) => one.evidence);
    return configured("error", [], evidence, { kind: "unit-returns", by: group[0].by });
  });
}

/** Full disks: a server that has its data there ends, and one that serves is about to. */
function diskFindings(about: Case): Finding[] {
  const full = about.machines.disks.map((one) => {
    const sids = serversAt(one.host, about);
    return { ...one, sids, isServing: serves(one.host, sids, about) };
  });
  return groupBy(full, ({ isServing }) => String(isServing)).map((group) => {
    const sids = ascending(new Set(group.flatMap((one) => one.sids)));
    const evidence = group.map((one) => one.evidence);
    const mounts = [...new Set(group.map(({ mount }) => mount))];
    const detail = { kind: "disk-full", hosts: hostsOf(group), mounts } as const;
    return configured(group[0].isServing ? "warning" : "error", sids, evidence, detail);
  });
}

function pauseFindings(about: Case): Finding[] {
  const { collections } = about.machines;
  if (collections.length === 0) return [];
  const sids = ascending(new Set(collections.flatMap(({ host }) => serversAt(host, about))));
  const longestMs = Math.max(...collections.map(({ ms }) => ms));
  const evidence = collections.map((one) => one.evidence);
  return [configured("warning", sids, evidence, { kind: "paused", longestMs })];
}
