/** What a text shows beside the logs of servers: what ended them, what runs, and what was typed there. */
import { readConnectStrings } from "./evidence/clients/connect-strings.ts";
import { findCrlfFolders } from "./evidence/config/crlf.ts";
import { readLoadedConfigPaths } from "./evidence/config/loaded-config-paths.ts";
import { readMyidTimes } from "./evidence/data-dir/myid-times.ts";
import { readReplicaCounts } from "./evidence/kubernetes/replicas.ts";
import { readUnsafeRollingUpdates } from "./evidence/kubernetes/rolling-updates.ts";
import { readSidecars } from "./evidence/kubernetes/sidecars.ts";
import { readEnvScriptErrors } from "./evidence/processes/env-script-errors.ts";
import { readFailedStartCommands } from "./evidence/processes/failed-start-commands.ts";
import { readImageMismatches } from "./evidence/processes/image-mismatch.ts";
import { readManualKills } from "./evidence/processes/manual-kills.ts";
import { readNeighbourFailures } from "./evidence/processes/other-containers.ts";
import { readStackTraces } from "./evidence/processes/stack-traces.ts";
import { readSupervisorLogs } from "./evidence/processes/supervisor-logs.ts";
import { readSystemKills } from "./evidence/processes/system-kills.ts";
import { readRefusedCommands } from "./evidence/status/whitelist-errors.ts";
import { readWorkloadStatus } from "./evidence/status/workload-status.ts";
import { readHostEntries } from "./host-entries.ts";
import { readLocalHostNames } from "./own-names.ts";
import { readProcessList } from "./programs.ts";
import { blankOutLogLines } from "./unlogged.ts";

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
