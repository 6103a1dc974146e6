import {
  looksLikeConfig,
  membersOf,
  readConfigFile,
  selectActiveConfigs,
} from "../../diagnose/evidence/config/zoo-cfg.ts";
import { InputError } from "../../errors/input-error.ts";
import type { ConfiguredMember } from "../../logs/membership/ensemble.ts";
import type { Zone } from "../../logs/time/time-zone.ts";
import { findFilesRecursively, isSampleName } from "../files/find-log-files.ts";
import type { Io } from "../files/io.ts";
import type { Context } from "../input/caller.ts";
import { loadCluster, readInputChunks } from "../input/load-scenario.ts";
import type { KnownEnsemble } from "./identify-logs.ts";
import type { LogNotice } from "./warnings.ts";

interface Ensemble extends KnownEnsemble {
  /** Says which configuration file was used, or why none was. */
  readonly notice?: LogNotice;
  /** The configuration files among the arguments. */
  readonly configs: readonly string[];
}

/**
 * Uses `--config`, or else the configurations among the arguments, or else those in a log folder. Files that list
 * different members are not used.
 */
export async function findEnsembleConfig(
  args: readonly string[],
  { config, tz: zone = 0 }: { readonly config?: string; readonly tz?: Zone },
  context: Context,
): Promise<Ensemble> {
  const { io } = context;
  const argumentConfigs = await readMemberLists(
    args.filter((arg) => isConfigFile(arg) && io.find(arg) === "file"),
    io,
  );
  const configs = argumentConfigs.map(({ file }) => file);
  if (config !== undefined) return { ...(await loadNamedConfig(config, zone, context)), configs };
  return { ...(await findCommonConfig(args, argumentConfigs, zone, io)), configs };
}

type Configs = Awaited<ReturnType<typeof readMemberLists>>;

async function findCommonConfig(
  args: readonly string[],
  argumentConfigs: Configs,
  zone: Zone,
  io: Io,
): Promise<Omit<Ensemble, "configs">> {
  const folders = args.filter((arg) => (arg !== "-" || io.archive?.(arg) === "open") && io.find(arg) === "directory");
  for (const folder of [undefined, ...folders]) {
    const all =
      folder === undefined
        ? argumentConfigs
        : await readMemberLists(findFilesRecursively(folder, io, isRealConfigName), io);
    const found = all.filter(({ members }) => members.length > 0);
    const [first] = found;
    if (!first) continue;
    if (found.every(({ members }) => membersKey(members) === membersKey(first.members))) {
      return { members: first.members, timing: {}, zone, notice: { kind: "config-used", file: first.file } };
    }
    // `reconfig` leaves outdated dynamic configurations behind.
    const [latest, ...others] = selectActiveConfigs(found);
    if (!others.every(({ members }) => membersKey(members) === membersKey(latest?.members ?? []))) {
      return { members: [], timing: {}, zone, notice: { kind: "configs-differ", folder } };
    }
    return { members: [], latest: latest?.members ?? [], timing: {}, zone };
  }
  return { members: [], timing: {}, zone };
}

async function loadNamedConfig(config: string, zone: Zone, context: Context): Promise<KnownEnsemble> {
  const { servers, timing } = await loadCluster(config, {}, context);
  const { tickTime, initLimit, syncLimit } = timing;
  const members = servers.map(({ sid, role, weight, group }): ConfiguredMember => {
    return { sid, role, ...(weight !== undefined && { weight }), ...(group !== undefined && { group }) };
  });
  return { members, timing: { tickTime, initLimit, syncLimit }, zone };
}

const maxMiB = 1;
const maxLength = maxMiB << 20;

function isRealConfigName(name: string): boolean {
  return isConfigFile(name) && !isSampleName(name);
}

function isConfigFile(name: string): boolean {
  return /\.(?:cfg|dynamic)(?:\.[0-9a-f]+)?$/i.test(name);
}

async function readMemberLists(
  files: readonly string[],
  io: Io,
): Promise<{ file: string; members: readonly ConfiguredMember[] }[]> {
  const found = [];
  for (const file of files) {
    let text = "";
    for await (const chunk of readInputChunks(file, io)) if (text.length <= maxLength) text += chunk;
    if (!looksLikeConfig(text)) continue;
    if (text.length > maxLength) throw new InputError([{ file, fault: ["longConfig", maxMiB] }]);
    const members = membersOf(readConfigFile(file, text)).sort((a, b) => a.sid - b.sid);
    found.push({ file, members });
  }
  return found;
}

function membersKey(members: readonly ConfiguredMember[]): string {
  return JSON.stringify(members.map(({ sid, role, weight, group }) => [sid, role, weight, group]));
}
