import { sidsOf } from "../../core/lists.ts";
import type { DataFolders } from "../../core/messages/rebuild.ts";
import type { Cluster } from "../../core/scenario/model/cluster.ts";
import type { TraceServer } from "../../core/trace/format/events.ts";
import type { Startup } from "./data-files/startup.ts";

/** One server's data directory. */
export interface Disk {
  readonly sid: number;
  /** Whether the directory has no myid file, so that its name gave the sid. */
  readonly isSidFromName: boolean;
  readonly directory: string;
  /** The directory, and the folder of its transaction logs if that is elsewhere. */
  readonly paths: readonly string[];
  readonly startup: Startup;
}

export type Member = Pick<TraceServer, "sid" | "role" | "weight" | "group">;

/** An ensemble that is down. */
export interface StoppedServers {
  readonly members: readonly Member[];
  /** Whether each directory counts as one voter, because no member list was given. */
  readonly areMembersAssumed: boolean;
  /** At most one for each member. */
  readonly disks: readonly Pick<Disk, "sid" | "startup">[];
  /** The members that will not be started. Those that cannot start need not be listed. */
  readonly down: readonly number[];
}

export interface DiskSet {
  /** In the order of their sids. */
  readonly disks: readonly Disk[];
  /** Where the member list comes from: a configuration, `--servers`, or the number of directories. */
  readonly members: { readonly file: string } | "given" | "assumed";
  /** What the given configurations set. */
  readonly folders: readonly DataFolders[];
  /** Whether no flag adds a step or changes the data. */
  readonly isAsFound: boolean;
}

export function toStoppedServers({ servers, steps }: Cluster, { disks, members }: DiskSet): StoppedServers {
  const started = steps.flatMap(({ action }) => (action.kind === "start" ? action.sids : []));
  const down = sidsOf(servers).filter((sid) => !started.includes(sid));
  return { members: servers, areMembersAssumed: members === "assumed", disks, down };
}
