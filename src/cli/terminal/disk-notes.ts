import { InputError } from "../../core/errors/input-error.ts";
import type { ScenarioFlags } from "../../core/scenario/flags/apply-flags.ts";
import type { Cluster } from "../../core/scenario/model/cluster.ts";
import type { DiskSet } from "../../real-ensembles/data-directories/disk.ts";
import {
  describeFaults,
  describeHiddenLoss,
  describeLoadingTimes,
  describeMembers,
  describeRemarks,
  diskMessagesOf,
} from "../../real-ensembles/data-directories/notes.ts";
import { findDiskInputs } from "../../real-ensembles/files/find-disks.ts";
import { type OpenDisks, openDisks } from "../../wiring/open-disks.ts";
import type { ProtocolOptions } from "../../wiring/protocols/parse-scenario.ts";
import type { CommandContext } from "../context.ts";
import { withLogNotices } from "./print-log-warnings.ts";

/** Returns undefined if `names` lead to no data directory. */
export async function loadDisks(
  names: readonly string[],
  flags: ScenarioFlags,
  options: ProtocolOptions,
  commandContext: CommandContext,
): Promise<OpenDisks | undefined> {
  const context = withLogNotices(commandContext);
  const inputs = await findDiskInputs(names, context);
  if (inputs.directories.length + inputs.unpaired.length === 0) {
    const [unreadable] = inputs.faults.filter(
      ({ fault: [kind] }) => kind === "brokenArchive" || kind === "unpacksToMore",
    );
    if (unreadable) throw new InputError([unreadable]);
    return undefined;
  }
  const opened = await openDisks(inputs, flags, options, context);
  printDiskNotes(opened.cluster, opened.disks, context, { showsRun: true });
  return opened;
}

/** A run looks sound even if a server has a hole in its data, so `--quiet` does not hide the faults. */
export function printDiskNotes(
  cluster: Cluster,
  disks: DiskSet,
  { io, language }: CommandContext,
  { showsRun }: { showsRun: boolean },
): void {
  const messages = diskMessagesOf(language, io.program);
  const warnings = describeFaults(cluster, disks, messages);
  const notes = [describeMembers(cluster, disks, messages), ...describeRemarks(disks, messages)];
  if (showsRun) {
    warnings.push(...describeHiddenLoss(disks, messages));
    notes.push(...describeLoadingTimes(cluster, disks, messages));
  }
  for (const text of warnings) io.stderr.write(`zk-elect: ${text}\n`);
  for (const text of notes) io.notes.write(`zk-elect: ${text}\n`);
}
