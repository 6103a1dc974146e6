/** Readers extract data from pasted text. The rules decide later whether it shows a fault. */
import { readConnectStrings } from "./client-log.ts";
import { readMyidTimes } from "./data-dir.ts";
import { readHostAddresses, readHostEntries, readLocalHostNames } from "./hosts/addresses.ts";
import { readFullDisks, readGcPauses, readPings } from "./hosts/df-gc-ping.ts";
import { readFirewalls } from "./hosts/firewalls.ts";
import { readPortListings } from "./hosts/listening-ports.ts";
import { findCrlfFolders } from "./line-endings.ts";
import { readLoadedConfigPaths } from "./loaded-config.ts";
import type { Document } from "./pasted-text/document.ts";
import { readUnsafeRollingUpdates } from "./pods.ts";
import { readEnvScriptErrors } from "./processes/env-scripts.ts";
import { readImageMismatches } from "./processes/image-mismatches.ts";
import { readNeighbourFailures } from "./processes/neighbours.ts";
import { readHostProcesses, readManualKills, readProcessList, readWorkloadStatus } from "./processes/process-lists.ts";
import { readStackTraces } from "./processes/stack-traces.ts";
import { readFailedStartCommands } from "./processes/start-errors.ts";
import { readServiceUnits, readSupervisorLogs } from "./processes/supervisors.ts";
import { readSystemKills } from "./processes/system-kills.ts";
import { readRefusedCommands } from "./refused-commands.ts";
import { readReplicaCounts } from "./replica-counts.ts";
import { readSidecars } from "./sidecars.ts";

interface Reader<T = unknown> {
  /** Runs on every input, so it should return early after a cheap test of the text. */
  readonly read: (document: Document) => readonly T[];
  /** By default, a reader gets the text with ZooKeeper's log lines blanked out. */
  readonly seesLogLines?: true;
}

type Readers = Readonly<Record<string, Reader>>;
type Results<R extends Readers> = { readonly [Name in keyof R]: Readonly<ReturnType<R[Name]["read"]>> };

/** Each key becomes a field of `Facts`. */
const readers = {
  /** According to Kubernetes, Docker, systemd or the kernel. */
  kills: { read: readSystemKills },
  manualKills: { read: readManualKills },
  /** Exceptions that were pasted without their log message. */
  thrown: { read: readStackTraces, seesLogLines: true },
  supervised: { read: readSupervisorLogs },
  processes: { read: readWorkloadStatus },
  programs: { read: readProcessList },
  ownNames: { read: readLocalHostNames, seesLogLines: true },
  strayFolders: { read: findCrlfFolders },
  lostSettings: { read: readEnvScriptErrors },
  /** Failures of containers other than ZooKeeper. */
  neighbours: { read: readNeighbourFailures, seesLogLines: true },
  refusedCommands: { read: readRefusedCommands },
  myidTimes: { read: readMyidTimes },
  replicas: { read: readReplicaCounts },
  /** Containers whose start script expects another image. */
  unfitImages: { read: readImageMismatches },
  failedStarts: { read: readFailedStartCommands },
  hastyUpdates: { read: readUnsafeRollingUpdates },
  sidecars: { read: readSidecars },
  connectStrings: { read: readConnectStrings },
  hostEntries: { read: readHostEntries },
  readConfigs: { read: readLoadedConfigPaths, seesLogLines: true },
} satisfies Readers;

/** Each key becomes a field of `facts.machines`. */
const hostReaders = {
  firewalls: { read: withHostFromFileName(readFirewalls) },
  listings: { read: withHostFromFileName(readPortListings) },
  processes: { read: withHostFromFileName(readHostProcesses) },
  addresses: { read: readHostAddresses },
  units: { read: readServiceUnits },
  disks: { read: withHostFromFileName(readFullDisks) },
  collections: { read: withHostFromFileName(readGcPauses) },
  pings: { read: readPings },
} satisfies Readers;

export type HostObservations = Results<typeof hostReaders>;
export type Observations = Results<typeof readers> & { readonly machines: HostObservations };

/** Undefined if there are none. */
export function readObservations(document: Document): Observations | undefined {
  const run = ({ read, seesLogLines }: Reader) => read(seesLogLines ? document : document.withoutLogLines);
  const general = collect(readers, run);
  const machines = collect(hostReaders, run);
  return isEmpty(general) && isEmpty(machines) ? undefined : { ...general, machines };
}

export function mergeObservations(all: readonly Observations[]): Observations {
  return {
    ...collect(readers, (_, name) => all.flatMap((one): readonly unknown[] => one[name])),
    machines: collect(hostReaders, (_, name) => all.flatMap(({ machines }): readonly unknown[] => machines[name])),
  };
}

function collect<R extends Readers>(
  table: R,
  listOf: (reader: Reader, name: keyof R) => readonly unknown[],
): Results<R> {
  return Object.fromEntries(Object.entries(table).map(([name, reader]) => [name, listOf(reader, name)])) as Results<R>;
}

function isEmpty(results: Readonly<Record<string, readonly unknown[]>>): boolean {
  return Object.values(results).every(({ length }) => length === 0);
}

/** As in `jps-zk2.txt` or `node3/df.txt`. */
const hostInPath = /(?:^|[/\\_.-])((?:zookeeper|zoo|zk|node|server|hadoop|slave|master)-?\d{1,3})(?!\d|\.\d)/i;

function withHostFromFileName<T extends { readonly host: string | undefined }>(
  read: Reader<T>["read"],
): Reader<T>["read"] {
  return (document) => {
    const host = hostInPath.exec(document.file)?.[1];
    return read(document).map((observation) => ({ ...observation, host: observation.host ?? host }));
  };
}

/** Files that show only IP addresses do not count. */
export function sourceFilesOf({ addresses, ...others }: HostObservations): Set<string> {
  return new Set(
    Object.values(others)
      .flat()
      .map(({ evidence }) => evidence.file),
  );
}

/** False if manifests, Compose files and other settings account for all of them. */
export function hasCommandOutput(observations: Observations): boolean {
  const { machines, replicas, ...general } = observations;
  const hasListing = replicas.some(({ evidence }) => !evidence.text.startsWith("replicas:"));
  return (
    hasListing ||
    !isEmpty({ ...machines, units: [] }) ||
    !isEmpty({ ...general, sidecars: [], connectStrings: [], hostEntries: [] })
  );
}

/** Undefined if there are none. */
export function keepServiceUnits({ machines: { units } }: Observations): Observations | undefined {
  const none = mergeObservations([]);
  return units.length === 0 ? undefined : { ...none, machines: { ...none.machines, units } };
}

/** Whether the input shows nothing, or only service units that start ZooKeeper correctly. */
export function hasOnlyServiceUnits({ units, ...others }: HostObservations): boolean {
  return isEmpty(others) && units.every(({ exitsImmediately }) => !exitsImmediately);
}
