/**
 * Lists the functions ("readers") that extract data from pasted text, such as open ports or killed processes. The
 * diagnosis rules decide later whether the data shows a fault.
 */
import { readConnectStrings } from "./clients/connect-strings.ts";
import { readLoadedConfigPaths } from "./config/logged-path.ts";
import { findCrlfFolders } from "./config/windows-line-endings.ts";
import { readMyidTimes } from "./data-dir/myid-modification-times.ts";
import { readFullDisks, readGcPauses, readPings } from "./hosts/df-gc-ping.ts";
import { readHostEntries, readLocalHostNames } from "./hosts/etc-hosts.ts";
import { readFirewalls } from "./hosts/firewalls.ts";
import { readHostAddresses } from "./hosts/ip-addr-output.ts";
import { readPortListings } from "./hosts/listening-ports.ts";
import { readSidecars } from "./kubernetes/istio-sidecars.ts";
import { readUnsafeRollingUpdates } from "./kubernetes/rolling-updates.ts";
import { readReplicaCounts } from "./kubernetes/statefulset-replica-count.ts";
import type { Document } from "./pasted-text/split-into-lines.ts";
import { readEnvScriptErrors } from "./processes/env-file-errors.ts";
import { readFailedStartCommands } from "./processes/failed-start-commands.ts";
import { readManualKills } from "./processes/kill-commands.ts";
import { readNeighbourFailures } from "./processes/other-containers.ts";
import { readHostProcesses, readProcessList } from "./processes/process-lists.ts";
import { readSupervisorLogs } from "./processes/process-supervisor-logs.ts";
import { readStackTraces } from "./processes/stack-traces.ts";
import { readSystemKills } from "./processes/system-kills.ts";
import { readServiceUnits } from "./processes/systemd-units.ts";
import { readImageMismatches } from "./processes/wrong-start-script.ts";
import { readWorkloadStatus } from "./status/service-status.ts";
import { readRefusedCommands } from "./status/whitelist-errors.ts";

interface Reader<T = unknown> {
  /**
   * Extracts data from a pasted text. This runs on every input, so it should return early after a cheap test of the
   * text.
   */
  readonly read: (document: Document) => readonly T[];
  /**
   * Set if the `read` function needs ZooKeeper's log lines. By default, it gets the pasted text with the log lines
   * blanked out.
   */
  readonly seesLogLines?: true;
}

type Readers = Readonly<Record<string, Reader>>;
type Results<R extends Readers> = { readonly [Name in keyof R]: Readonly<ReturnType<R[Name]["read"]>> };

/**
 * The functions that extract data about processes, containers and clients from pasted text. Each key becomes a field
 * that diagnosis rules can read, such as `facts.kills`.
 */
const readers = {
  /** Processes that were killed, or failed to start, according to Kubernetes, Docker, systemd or the kernel. */
  kills: { read: readSystemKills },
  /** Servers that a user killed at a terminal. */
  manualKills: { read: readManualKills },
  /** Exceptions that were pasted without their log message. */
  thrown: { read: readStackTraces, seesLogLines: true },
  /** Log lines of Exhibitor, Supervisor and Monit. */
  supervised: { read: readSupervisorLogs },
  /** Running servers in the output of `kubectl get pods`, `docker ps` and `systemctl status`. */
  processes: { read: readWorkloadStatus },
  /** The processes that `ps` and `jps` list, each with its process id and program name. */
  programs: { read: readProcessList },
  /** Hosts whose own name resolves to a loopback address. */
  ownNames: { read: readLocalHostNames, seesLogLines: true },
  /** Folders whose names end with a carriage return. */
  strayFolders: { read: findCrlfFolders },
  /** Environment files that the start script could not parse. */
  lostSettings: { read: readEnvScriptErrors },
  /** Failures of containers other than ZooKeeper, such as Kafka in the output of Docker Compose. */
  neighbours: { read: readNeighbourFailures, seesLogLines: true },
  /**
   * Four-letter commands, such as `mntr`, that a monitoring tool could not run because they are not in the server's
   * whitelist.
   */
  refusedCommands: { read: readRefusedCommands },
  myidTimes: { read: readMyidTimes },
  replicas: { read: readReplicaCounts },
  /** Containers in which Java cannot find ZooKeeper, because the start script expects a different Docker image. */
  unfitImages: { read: readImageMismatches },
  /** Failed attempts to run a script such as zkServer.sh. */
  failedStarts: { read: readFailedStartCommands },
  /** Rolling updates that stopped a server only seconds after another server had restarted. */
  hastyUpdates: { read: readUnsafeRollingUpdates },
  /** Lines that mention an Istio proxy, or a setting that adds one to each pod. */
  sidecars: { read: readSidecars },
  connectStrings: { read: readConnectStrings },
  /** Entries of /etc/hosts, except those for loopback addresses. */
  hostEntries: { read: readHostEntries },
  /** The configuration file that a server loaded at startup. */
  readConfigs: { read: readLoadedConfigPaths, seesLogLines: true },
} satisfies Readers;

/**
 * The functions that extract the state of hosts from pasted text. Diagnosis rules find the results in `facts.machines`.
 */
const hostReaders = {
  /** The state and rules of firewalld, ufw and iptables. */
  firewalls: { read: withHostFromFileName(readFirewalls) },
  /** The output of `netstat`, `ss` and `lsof`. */
  listings: { read: withHostFromFileName(readPortListings) },
  /** Whether a server process runs, according to `jps`, `ps` and `docker ps`. */
  processes: { read: withHostFromFileName(readHostProcesses) },
  /** The output of `ip addr` and `ifconfig`. */
  addresses: { read: readHostAddresses },
  /** Unit files of systemd and Supervisor. */
  units: { read: readServiceUnits },
  /** Full file systems in the output of `df`. */
  disks: { read: withHostFromFileName(readFullDisks) },
  /** Long garbage collection pauses, as reported in the JVM's GC log. */
  collections: { read: withHostFromFileName(readGcPauses) },
  pings: { read: readPings },
} satisfies Readers;

export type HostObservations = Results<typeof hostReaders>;
export type Observations = Results<typeof readers> & { readonly machines: HostObservations };

/**
 * Extracts all diagnostic data, such as open ports and killed processes, from a pasted text. Returns undefined if there
 * is none.
 */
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

/** Builds an object with the same keys as `table`. Each value is the result of calling `listOf` on that entry. */
function collect<R extends Readers>(
  table: R,
  listOf: (reader: Reader, name: keyof R) => readonly unknown[],
): Results<R> {
  return Object.fromEntries(Object.entries(table).map(([name, reader]) => [name, listOf(reader, name)])) as Results<R>;
}

function isEmpty(results: Readonly<Record<string, readonly unknown[]>>): boolean {
  return Object.values(results).every(({ length }) => length === 0);
}

/** Matches the host in a path such as `jps-zk2.txt` or `node3/df.txt`. */
const hostInPath = /(?:^|[/\\_.-])((?:zookeeper|zoo|zk|node|server|hadoop|slave|master)-?\d{1,3})(?!\d|\.\d)/i;

/** Wraps a reader to fill in missing host names from the input file's path, such as "zk2" from `jps-zk2.txt`. */
function withHostFromFileName<T extends { readonly host: string }>(read: Reader<T>["read"]): Reader<T>["read"] {
  return (document) => {
    const host = hostInPath.exec(document.file)?.[1] ?? "";
    return read(document).map((observation) => (observation.host === "" ? { ...observation, host } : observation));
  };
}

/**
 * Returns the input files that show a host's state, such as the output of `netstat` or `df`. Files that show only IP
 * addresses do not count.
 */
export function sourceFilesOf({ addresses, ...others }: HostObservations): Set<string> {
  return new Set(
    Object.values(others)
      .flat()
      .map(({ evidence }) => evidence.file),
  );
}

/**
 * Returns true if the pasted data about the hosts is empty, or has only systemd or Supervisor unit files that start
 * ZooKeeper correctly.
 */
export function hasOnlyServiceUnits({ units, ...others }: HostObservations): boolean {
  return isEmpty(others) && units.every(({ exitsImmediately }) => !exitsImmediately);
}
