/** What machines show of the servers on them: no process, a wrong address, a unit that cannot keep one up. */

import { sortUnique } from "../trace/cluster/sids.ts";
import { groupBy } from "../trace/view/group-by.ts";
import { type Facts, findingFromFiles } from "./facts/facts.ts";
import { electionPorts, isHostServing, isOneHost, serversOnHost, unidentifiedHosts } from "./facts/hosts.ts";
import type { Finding } from "./model/finding.ts";
import { listeningFindings, unpublishedFindings } from "./port-findings.ts";
import { firewallFindings } from "./rules/network/firewalled.ts";

export function machineFindings(about: Facts): Finding[] {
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

function processFindings(about: Facts): Finding[] {
  const { processes } = about.machines;
  const absent = processes
    .filter(({ isRunning }) => !isRunning)
    .map((one) => ({ ...one, sids: serversOnHost(one.host, about) }));
  const running = processes.length - absent.length;
  const isListed = about.configs.some(({ servers }) => servers.size > 0) && !isOneHost(about);
  const told = absent.filter(({ host, sids }) => {
    if (isHostServing(host, sids, about)) return false;
    return isListed && host !== "" ? sids.length > 0 : !isEnsemble(running);
  });
  if (told.length === 0) return [];
  const sids = sortUnique(new Set(told.flatMap((one) => one.sids)));
  const evidence = told.map((one) => one.evidence);
  return [findingFromFiles("error", sids, evidence, { kind: "not-running", hosts: unidentifiedHosts(told) })];
}

/** Whether a server is shown to run on a host: by its process, or by the ports at which it listens. */
export function isRunningOnHost(host: string, about: Facts): boolean {
  const { processes, listings } = about.machines;
  const ports = electionPorts(serversOnHost(host, about), about);
  return (
    processes.some((one) => one.host === host && one.isRunning) ||
    listings.some((one) => one.host === host && one.listeners.some(({ port }) => ports.includes(port)))
  );
}

const ofNetwork = /^(?:10|192\.168|172\.(?:1[6-9]|2\d|3[01]))\./;

/** Machines that have another address than the one at which others look for them. */
function addressFindings(about: Facts): Finding[] {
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
  const wrong = [...listed, ...called].filter(({ name }) => !isHostServing(name, serversOnHost(name, about), about));
  return groupBy(wrong, ({ name }) => name).map((group): Finding => {
    const [{ name, address }] = group;
    const mine = own.filter(({ host }) => host === name);
    const peers = serversOnHost(name, about);
    const evidence = [...group.map((one) => one.evidence), ...mine.map((one) => one.evidence)];
    const detail = {
      kind: "other-address",
      name,
      called: address,
      own: mine.map((one) => one.address),
      peers,
    } as const;
    return findingFromFiles("error", peers, evidence, detail);
  });
}

function unitFindings({ machines, answers }: Facts): Finding[] {
  if (answers.some(({ mode }) => mode === "leader" || mode === "follower")) return [];
  const wrong = machines.units.filter(({ returns }) => returns);
  return groupBy(wrong, ({ by }) => by).map((group) => {
    const evidence = group.map((one) => one.evidence);
    return findingFromFiles("error", [], evidence, { kind: "unit-returns", by: group[0].by });
  });
}

/** Full disks: a server that has its data there ends, and one that serves is about to. */
function diskFindings(about: Facts): Finding[] {
  const full = about.machines.disks.map((one) => {
    const sids = serversOnHost(one.host, about);
    return { ...one, sids, isServing: isHostServing(one.host, sids, about) };
  });
  return groupBy(full, ({ isServing }) => String(isServing)).map((group) => {
    const sids = sortUnique(new Set(group.flatMap((one) => one.sids)));
    const evidence = group.map((one) => one.evidence);
    const mounts = [...new Set(group.map(({ mount }) => mount))];
    const detail = { kind: "disk-full", hosts: unidentifiedHosts(group), mounts } as const;
    return findingFromFiles(group[0].isServing ? "warning" : "error", sids, evidence, detail);
  });
}

function pauseFindings(about: Facts): Finding[] {
  const { collections } = about.machines;
  if (collections.length === 0) return [];
  const sids = sortUnique(new Set(collections.flatMap(({ host }) => serversOnHost(host, about))));
  const longestMs = Math.max(...collections.map(({ ms }) => ms));
  const evidence = collections.map((one) => one.evidence);
  return [findingFromFiles("warning", sids, evidence, { kind: "paused", longestMs })];
}
