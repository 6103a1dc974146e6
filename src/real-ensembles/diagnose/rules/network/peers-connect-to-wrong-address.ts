import { isSameHost } from "../../../../core/formats/hosts.ts";
import { groupBy } from "../../../../core/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import { type Facts, findingFromFiles } from "../../facts/facts.ts";
import { isHostServing, serversOnHost } from "../../facts/hosts.ts";
import { listFailedConnections } from "../../facts/logs.ts";
import { type FindingOf, peersOf } from "../../model/finding.ts";
import { resolvedIpv4Address } from "../../parse/addresses.ts";

export const otherAddressRule: Rule<"other-address"> = {
  kind: "other-address",
  summary: "Other servers use the wrong IP address for a host.",
  severities: ["error"],
  needs: ["host output"],
  basis: "observed",
  check: findWrongHostAddresses,
  servers: { absent: peersOf },
};

const privateAddress = /^(?:10|192\.168|172\.(?:1[6-9]|2\d|3[01]))\./;

function findWrongHostAddresses(facts: Facts): FindingOf<"other-address">[] {
  const { addresses } = facts.machines;
  const own = addresses.filter(({ host, name }) => host !== undefined && host === name);
  const interfacesOf = (name: string) => own.filter(({ host }) => isSameHost(host, name));
  const isWrong = (name: string, address: string) =>
    interfacesOf(name).length > 0 && !interfacesOf(name).some((one) => one.address === address);
  const called = listFailedConnections(facts.logs).flatMap(({ address, seen }) => {
    const [, name = "", number = ""] = resolvedIpv4Address.exec(address) ?? [];
    return isWrong(name, number) ? [{ name, address: number, evidence: seen.first }] : [];
  });
  // Check only private addresses: a cloud machine's public address is often missing from its own interfaces.
  const listed = addresses.flatMap(({ host, name, address, evidence }) => {
    if (name === undefined || isSameHost(name, host)) return [];
    return privateAddress.test(address) && isWrong(name, address) ? [{ name, address, evidence }] : [];
  });
  const wrong = [...listed, ...called].filter(({ name }) => !isHostServing(name, serversOnHost(name, facts), facts));
  return groupBy(wrong, ({ name }) => interfacesOf(name)[0]?.host ?? name).map((group): FindingOf<"other-address"> => {
    const [{ name, address }] = group;
    const mine = interfacesOf(name);
    const peers = serversOnHost(name, facts);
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
