/** What stands beside logs of the machines that servers run on: their firewalls, ports and processes. */
import { type Firewall, readFirewalls } from "./evidence/hosts/firewalls.ts";
import { type HostLoad, readHostLoad } from "./evidence/hosts/host-load.ts";
import { type HostAddress, readHostAddresses } from "./evidence/hosts/ip-addr.ts";
import { type PortListing, readPortListings } from "./evidence/hosts/listening-ports.ts";
import { readServiceUnits, type ServiceUnit } from "./evidence/processes/service-units.ts";
import { type HostProcesses, readHostProcesses } from "./running-processes.ts";

export interface HostObservations extends HostLoad {
  readonly firewalls: readonly Firewall[];
  readonly listings: readonly PortListing[];
  readonly processes: readonly HostProcesses[];
  readonly addresses: readonly HostAddress[];
  readonly units: readonly ServiceUnit[];
}

/** Undefined where a text shows nothing of them. */
export function readHostObservations(file: string, text: string): HostObservations | undefined {
  const found = {
    firewalls: readFirewalls(file, text),
    listings: readPortListings(file, text),
    processes: readHostProcesses(file, text),
    addresses: readHostAddresses(file, text),
    units: readServiceUnits(file, text),
    ...(readHostLoad(file, text) ?? { disks: [], collections: [], pings: [] }),
  };
  const host = hostOf(file);
  const named = <T extends { readonly host: string }>(all: readonly T[]) =>
    all.map((one) => (one.host === "" ? { ...one, host } : one));
  return Object.values(found).some(({ length }) => length > 0)
    ? {
        ...found,
        firewalls: named(found.firewalls),
        listings: named(found.listings),
        processes: named(found.processes),
        disks: named(found.disks),
        collections: named(found.collections),
      }
    : undefined;
}

/** What was saved machine by machine has its name in that of the file, or of its folder: `jps-zk2.txt`, `node3/df.txt`. */
function hostOf(file: string): string {
  return (
    /(?:^|[/\\_.-])((?:zookeeper|zoo|zk|node|server|hadoop|slave|master)-?\d{1,3})(?!\d|\.\d)/i.exec(file)?.[1] ?? ""
  );
}

/** Those of several texts as one. */
export function mergeHostObservations(all: readonly HostObservations[]): HostObservations {
  return {
    firewalls: all.flatMap(({ firewalls }) => firewalls),
    listings: all.flatMap(({ listings }) => listings),
    processes: all.flatMap(({ processes }) => processes),
    addresses: all.flatMap(({ addresses }) => addresses),
    units: all.flatMap(({ units }) => units),
    disks: all.flatMap(({ disks }) => disks),
    collections: all.flatMap(({ collections }) => collections),
    pings: all.flatMap(({ pings }) => pings),
  };
}

/** The files that they come from; addresses alone say nothing of a server. */
export function sourceFilesOf({ addresses, ...all }: HostObservations): Set<string> {
  return new Set(
    Object.values(all)
      .flat()
      .map(({ evidence }) => evidence.file),
  );
}

/** Whether there is nothing but units that can keep a server up: of the servers these say nothing. */
export function hasOnlyServiceUnits({ units, ...all }: HostObservations): boolean {
  return Object.values(all).every(({ length }) => length === 0) && units.every(({ returns }) => !returns);
}
