/** Containers that are to listen on the address of their host, which is none of theirs. */

import { sortUnique } from "../../../trace/cluster/sids.ts";
import { groupBy } from "../../../trace/view/group-by.ts";
import { findCommonSetup } from "../../evidence/config/container-setup.ts";
import { type ConfigFile, findConfigOwner } from "../../evidence/config/zoo-cfg.ts";
import { type Facts, findingFromFiles } from "../../facts/facts.ts";
import type { Evidence, Finding } from "../../model/finding.ts";

/** What is the container itself to whoever is in it. */
export const containerLocalAddress = /^(?:localhost$|127\.|0\.0\.0\.0$|\[::1?\]$)/;

/** Addresses that Docker gives to containers; a host may have one, too, but hardly with a 0 there. */
const ofDocker = /^172\.(?:1[7-9]|2\d|3[01])\.0\./;

/** Whether a server line is for another machine than the container itself. */
export function isRemoteHost(host: string): boolean {
  return /^\d{1,3}(?:\.\d{1,3}){3}$/.test(host) && !containerLocalAddress.test(host) && !ofDocker.test(host);
}

/** Who has the address of its host in its own server line. */
export interface HostAddressBinding {
  readonly sid: number;
  /** "192.0.2.7:3888" */
  readonly address: string;
  readonly evidence: Evidence;
}

/** @returns those with a network of their own, of which ports of the host lead to them: others can have an address there */
export function findHostAddressBindings({ configs, myids }: Pick<Facts, "configs" | "myids">): HostAddressBinding[] {
  return configs.flatMap((config) => {
    const sid = findConfigOwner(config, myids, configs);
    const own = sid === undefined ? undefined : config.servers.get(sid);
    const [place] = own?.endpoints ?? [];
    const isBound = isForwarding(config) && own?.endpoints.every(({ host }) => isRemoteHost(host));
    if (!own || !place || !isBound) return [];
    return [{ sid: own.id, address: `${place.host}:${place.electionPort}`, evidence: own.evidence }];
  });
}

function isForwarding({ forwarded, isOpen, settings, servers }: ConfigFile): boolean {
  return servers.size > 1 && !isOpen && (forwarded?.size ?? 0) > 0 && !settings.has("quorumListenOnAllIPs");
}

/**
 * The same findings, with those of whom no log tells it: all that are set up so fail in the same way.
 *
 * @param findings addresses on which servers could not listen, as their logs say
 */
export function withHostBound(findings: readonly Finding[], about: Facts): Finding[] {
  const remedy = findBindRemedy(about);
  const bound = findHostAddressBindings(about);
  const isSilent = ({ sid }: HostAddressBinding) =>
    about.logs.every((log) => log.sid !== sid) && !about.quiet.includes(sid);
  const silent = bound.filter(isSilent);
  if (!remedy || bound.length === 0) return [...findings];
  const lines = bound.map(({ evidence }) => evidence);
  const said = findings.find((one) => one.kind === "cannot-bind" && one.port === "election" && one.why === "foreign");
  if (said) {
    const sids = sortUnique(new Set([...said.sids, ...silent.map(({ sid }) => sid)]));
    const evidence = [...lines.slice(0, 2), ...said.evidence].slice(0, 4);
    return findings.map((one) => (one === said ? { ...one, sids, evidence } : one));
  }
  const [first] = silent;
  const serves = about.answers.some(({ mode }) => mode === "leader" || mode === "follower");
  if (!first || silent.length < bound.length || serves) return [...findings];
  const sids = sortUnique(new Set(silent.map(({ sid }) => sid)));
  const detail = {
    kind: "cannot-bind",
    port: "election",
    address: first.address,
    inUse: false,
    why: "foreign",
  } as const;
  return [...findings, findingFromFiles("error", sids, lines, { ...detail, ...remedy })];
}

type Remedy = Pick<Extract<Finding, { kind: "cannot-bind" }>, "services" | "apart">;

/** What containers can have in their server lines instead: names, where all of them are of one file; else 0.0.0.0 each for itself. */
export function findBindRemedy(about: Facts): Remedy | undefined {
  const setup = findCommonSetup(about, []);
  const own = about.containers.filter(({ network }) => network !== undefined);
  if (!setup || own.length === 0) return undefined;
  const { list, id } = setup;
  const wanted = Math.max(2, ...about.configs.map(({ servers }) => servers.size));
  const together = groupBy(
    own.filter(({ network }) => network === "named"),
    ({ origin }) => origin,
  ).find((group) => group.length >= wanted);
  return together ? { services: { names: together.map(({ name }) => name), list, id } } : { apart: { list } };
}
