/** What a text shows beside the logs of servers: what ended them, what runs, and what was typed there. */
import { callListsIn } from "./evidence/clients/connect-strings.ts";
import { strayFoldersIn } from "./evidence/config/crlf.ts";
import { readConfigsIn } from "./evidence/config/loaded-config-paths.ts";
import { myidTimesIn } from "./evidence/data-dir/myid-times.ts";
import { replicasIn } from "./evidence/kubernetes/replicas.ts";
import { hastyUpdatesIn } from "./evidence/kubernetes/rolling-updates.ts";
import { sidecarsIn } from "./evidence/kubernetes/sidecars.ts";
import { lostSettingsIn } from "./evidence/processes/env-script-errors.ts";
import { vainStartsIn } from "./evidence/processes/failed-start-commands.ts";
import { unfitImagesIn } from "./evidence/processes/image-mismatch.ts";
import { handKillsIn } from "./evidence/processes/manual-kills.ts";
import { neighbourFailuresIn } from "./evidence/processes/other-containers.ts";
import { thrownIn } from "./evidence/processes/stack-traces.ts";
import { supervisedIn } from "./evidence/processes/supervisor-logs.ts";
import { killsIn } from "./evidence/processes/system-kills.ts";
import { refusedCommandsIn } from "./evidence/status/whitelist-errors.ts";
import { processesIn } from "./evidence/status/workload-status.ts";
import { hostEntriesIn } from "./host-entries.ts";
import { ownNamesIn } from "./own-names.ts";
import { programsIn } from "./programs.ts";
import { unlogged } from "./unlogged.ts";

/** Each takes a text without what servers logged, and the whole one. */
const readers = {
  /** Processes that the system ended. */
  kills: killsIn,
  /** What somebody killed at a terminal. */
  handKills: handKillsIn,
  /** Exceptions that no log has. */
  thrown: (file: string, _: string, text: string) => thrownIn(file, text),
  /** What is logged by who starts the servers. */
  supervised: supervisedIn,
  /** Servers that run, by lists of processes. */
  processes: processesIn,
  programs: (_: string, rest: string) => programsIn(rest),
  ownNames: ownNamesIn,
  /** Folders whose names end with a CR. */
  strayFolders: strayFoldersIn,
  /** Settings that a shell could not read. */
  lostSettings: lostSettingsIn,
  /** Other programs, in the same output, that fail. */
  neighbours: (file: string, _: string, text: string) => neighbourFailuresIn(file, text),
  /** Four-letter commands that nobody answers. */
  refusedCommands: refusedCommandsIn,
  /** When myid files were written. */
  myidTimes: myidTimesIn,
  /** How many servers Kubernetes is to run. */
  replicas: replicasIn,
  /** Containers whose image is not the one that their script wants. */
  unfitImages: unfitImagesIn,
  /** Commands that started nothing. */
  vainStarts: vainStartsIn,
  /** Updates that ended a server too soon. */
  hastyUpdates: hastyUpdatesIn,
  /** Proxies beside each server. */
  sidecars: sidecarsIn,
  /** Servers that clients are to call. */
  callLists: callListsIn,
  /** What machines have in /etc/hosts. */
  hostEntries: hostEntriesIn,
  /** Configurations that servers say they read. */
  readConfigs: (file: string, _: string, text: string) => readConfigsIn(file, text),
};

export type Besides = {
  readonly [Kind in keyof typeof readers]: Readonly<ReturnType<(typeof readers)[Kind]>>;
};

const kinds = Object.keys(readers) as (keyof Besides)[];

function besidesWith(listOf: (kind: keyof Besides) => readonly unknown[]): Besides {
  return Object.fromEntries(kinds.map((kind) => [kind, listOf(kind)])) as unknown as Besides;
}

/**
 * Undefined where there is nothing of all that.
 *
 * @param rest the text without what servers logged
 */
export function besidesIn(file: string, text: string, rest = unlogged(text)): Besides | undefined {
  const besides = besidesWith((kind) => readers[kind](file, rest, text));
  return kinds.some((kind) => besides[kind].length > 0) ? besides : undefined;
}

/** What several texts show. */
export function allBesides(all: readonly Besides[]): Besides {
  return besidesWith((kind) => all.flatMap((one): readonly unknown[] => one[kind]));
}
