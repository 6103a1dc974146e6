import { builtinDescription } from "../core/importers/builtin-scenarios.ts";
import type { ScenarioFlags } from "../core/scenario/flags/apply-flags.ts";
import type { Description } from "../core/scenario/model/description.ts";
import { maxLength } from "../core/scenario/model/limits.ts";
import { toInputArgument } from "../core/text/shell-quote.ts";
import type { DiskSet } from "../real-ensembles/data-directories/disk.ts";
import { isPipe, readInputChunks, siblingsOf } from "../real-ensembles/files/file-system.ts";
import { looksLikeLog } from "../real-ensembles/recognize-files.ts";
import type { Source } from "./explain.ts";
import { addFlags } from "./input/add-flags.ts";
import type { LogContext } from "./input/caller.ts";
import { readTraceToContinue, refuseFlags } from "./input/continue-trace.ts";
import { buildCluster, type LoadOptions, resolveBuiltin } from "./input/load-scenario.ts";
import { detectTrace, openTrace } from "./input/open-trace.ts";
import { buildRerunArguments } from "./input/to-command-line.ts";
import type { NoElection } from "./logs/to-trace.ts";
import { readDescription } from "./protocols/parse-scenario.ts";

export interface ResolvedSource {
  readonly source: Source;
  /** The arguments that open this input again. Undefined if there are none, as for a pipe. */
  readonly arguments: readonly string[] | undefined;
  readonly serverNames?: Description["names"];
  /** The scenario of a cluster, before its roles became sids. */
  readonly description?: Description;
  /** The source is a trace that was made from server logs. */
  readonly isLog?: true;
  /** The data directories that the cluster was read from. */
  readonly disks?: DiskSet;
}

/**
 * Opens a trace, logs, data directories or a scenario.
 *
 * @param name undefined if the flags describe the cluster
 * @param others more log files or directories
 */
export async function resolveSource(
  name: string | undefined,
  others: readonly string[],
  flags: ScenarioFlags,
  options: LoadOptions & { brief?: true; election?: number },
  context: LogContext,
): Promise<ResolvedSource | NoElection> {
  const { notify } = context;
  const cluster = async (base: Description | undefined): Promise<ResolvedSource> => {
    const description = await addFlags(base, flags, options);
    const built = await buildCluster(description, options, notify);
    const rerun = buildRerunArguments(name, flags, options);
    return { source: { kind: "cluster", cluster: built }, arguments: rerun, serverNames: base?.names, description };
  };
  if (name === undefined) return cluster(undefined);
  // Try a built-in scenario first, because loading the log readers is slow.
  const builtin = others.length === 0 ? builtinDescription(name) : undefined;
  if (builtin && context.io.find(name) === undefined) return cluster(builtin);
  const { findDiskInputs } = await import("../real-ensembles/files/find-disks.ts");
  const { formatDisksCommand, meansDisks, openDisks } = await import("./open-disks.ts");
  const diskInputs = await findDiskInputs([name, ...others], context);
  if (meansDisks(diskInputs, flags)) {
    const { cluster, disks, serverNames, arguments: rerun } = await openDisks(diskInputs, flags, options, context);
    const { toDownEnsemble } = await import("../real-ensembles/data-directories/render.ts");
    const down = disks.isAsFound && { down: toDownEnsemble(cluster, disks) };
    return { source: { kind: "cluster", cluster, ...down }, disks, serverNames, arguments: rerun };
  }
  const { detectLogFile, isDirectoryOrPattern, openLogsAsSource } = await import("./logs/to-trace.ts");
  const { isLog, io } = await detectLogFile(name, diskInputs.io);
  if (!isLog && others.length > 0) {
    const { refuseStrayWords } = await import("./stray-words.ts");
    await refuseStrayWords(name, others, buildRerunArguments(name, flags, options), io);
  }
  const openAsLogs = async (firstLogChunks?: AsyncIterable<Uint8Array>) => {
    refuseFlags(flags, options);
    const command = formatDisksCommand(diskInputs);
    if (command !== undefined) context.createLogListener().notify({ kind: "disks-not-read", command });
    const all = [name, ...others];
    const found = await openLogsAsSource(all, options.election, { ...context, io }, firstLogChunks);
    if ("standalone" in found) return found;
    const election = options.election === undefined ? [] : ["--election", String(options.election)];
    const words = [...all.flatMap(toInputArgument), ...election];
    return { ...found, isLog: true, arguments: isPipe(name) ? undefined : words } as const;
  };
  if (isLog || others.length > 0 || isDirectoryOrPattern(name, io)) return openAsLogs();
  const known = await resolveBuiltin(name, io);
  if (known) return cluster(known);
  const { isTrace, text: chunks } = await detectTrace(readInputChunks(name, io));
  if (isTrace && flags.laterSteps) return cluster(await readTraceToContinue(name, chunks, flags, options));
  if (isTrace) {
    refuseFlags(flags, options);
    const source = await openTrace(name, chunks, options.brief === true, (gap) => notify({ kind: "trace-gap", gap }));
    return { source, arguments: isPipe(name) ? undefined : toInputArgument(name) };
  }
  const rest = chunks[Symbol.asyncIterator]();
  let text = String((await rest.next()).value ?? "");
  if (looksLikeLog(text)) return openAsLogs(bytesOf(text, rest));
  for (let next = await rest.next(); !next.done && text.length <= maxLength; next = await rest.next())
    text += next.value;
  return cluster(await readDescription(text, name, siblingsOf(name, io)));
}

async function* bytesOf(first: string, rest: AsyncIterator<string>): AsyncGenerator<Uint8Array> {
  const encoder = new TextEncoder();
  yield encoder.encode(first);
  for (let next = await rest.next(); !next.done; next = await rest.next()) yield encoder.encode(next.value);
}
