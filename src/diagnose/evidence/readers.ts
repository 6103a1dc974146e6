/** What a text shows beside the logs of servers: what ended them, what runs, and what was typed there. */

import { readConnectStrings } from "./clients/connect-strings.ts";
import { findCrlfFolders } from "./config/crlf.ts";
import { readLoadedConfigPaths } from "./config/loaded-config-paths.ts";
import { readMyidTimes } from "./data-dir/myid-times.ts";
import { blankOutLogLines } from "./document/document.ts";
import { readHostEntries, readLocalHostNames } from "./hosts/etc-hosts.ts";
import { type Firewall, readFirewalls } from "./hosts/firewalls.ts";
import { type HostLoad, readHostLoad } from "./hosts/host-load.ts";
import { type HostAddress, readHostAddresses } from "./hosts/ip-addr.ts";
import { type PortListing, readPortListings } from "./hosts/listening-ports.ts";
import { readReplicaCounts } from "./kubernetes/replicas.ts";
import { readUnsafeRollingUpdates } from "./kubernetes/rolling-updates.ts";
import { readSidecars } from "./kubernetes/sidecars.ts";
import { readEnvScriptErrors } from "./processes/env-script-errors.ts";
import { readFailedStartCommands } from "./processes/failed-start-commands.ts";
import { readImageMismatches } from "./processes/image-mismatch.ts";
import { readManualKills } from "./processes/manual-kills.ts";
import { readNeighbourFailures } from "./processes/other-containers.ts";
import { type HostProcesses, readHostProcesses, readProcessList } from "./processes/process-list.ts";
import { readServiceUnits, type ServiceUnit } from "./processes/service-units.ts";
import { readStackTraces } from "./processes/stack-traces.ts";
import { readSupervisorLogs } from "./processes/supervisor-logs.ts";
import { readSystemKills } from "./processes/system-kills.ts";
import { readRefusedCommands } from "./status/whitelist-errors.ts";
import { readWorkloadStatus } from "./status/workload-status.ts";

/** Each takes a text without what servers logged, and the whole one. */
const readers = {
  /** Processes that the system ended. */
  kills: readSystemKills,
  /** What somebody killed at a terminal. */
  handKills: readManualKills,
  /** Exceptions that no log has. */
  thrown: (file: string, _: string, text: string) => readStackTraces(file, text),
  /** What is logged by who starts the servers. */
  supervised: readSupervisorLogs,
  /** Servers that run, by lists of processes. */
  processes: readWorkloadStatus,
  programs: (_: string, rest: string) => readProcessList(rest),
  ownNames: readLocalHostNames,
  /** Folders whose names end with a CR. */
  strayFolders: findCrlfFolders,
  /** Settings that a shell could not read. */
  lostSettings: readEnvScriptErrors,
  /** Other programs, in the same output, that fail. */
  neighbours: (file: string, _: string, text: string) => readNeighbourFailures(file, text),
  /** Four-letter commands that nobody answers. */
  refusedCommands: readRefusedCommands,
  /** When myid files were written. */
  myidTimes: readMyidTimes,
  /** How many servers Kubernetes is to run. */
  replicas: readReplicaCounts,
  /** Containers whose image is not the one that their script wants. */
  unfitImages: readImageMismatches,
  /** Commands that started nothing. */
  vainStarts: readFailedStartCommands,
  /** Updates that ended a server too soon. */
  hastyUpdates: readUnsafeRollingUpdates,
  /** Proxies beside each server. */
  sidecars: readSidecars,
  /** Servers that clients are to call. */
  callLists: readConnectStrings,
  /** What machines have in /etc/hosts. */
  hostEntries: readHostEntries,
  /** Configurations that servers say they read. */
  readConfigs: (file: string, _: string, text: string) => readLoadedConfigPaths(file, text),
};

export type Observations = {
  readonly [Kind in keyof typeof readers]: Readonly<ReturnType<(typeof readers)[Kind]>>;
};

const kinds = Object.keys(readers) as (keyof Observations)[];

function besidesWith(listOf: (kind: keyof Observations) => readonly unknown[]): Observations {
  return Object.fromEntries(kinds.map((kind) => [kind, listOf(kind)])) as unknown as Observations;
}

/**
 * Undefined where there is nothing of all that.
 *
 * @param rest the text without what servers logged
 */
export function readObservations(file: string, text: string, rest = blankOutLogLines(text)): Observations | undefined {
  const besides = besidesWith((kind) => readers[kind](file, rest, text));
  return kinds.some((kind) => besides[kind].length > 0) ? besides : undefined;
}

/** What several texts show. */
export function mergeObservations(all: readonly Observations[]): Observations {
  return besidesWith((kind) => all.flatMap((one): readonly unknown[] => one[kind]));
}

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
