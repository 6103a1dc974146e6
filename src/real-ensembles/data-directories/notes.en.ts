import { plural, pluralForm, servers } from "../../core/messages/grammar.en.ts";
import type { Support } from "../../core/trace/cluster/quorum.ts";
import { counterOf, epochOf, shortZxid } from "../../core/zxid.ts";
import type { Hole, Refusal, RefusalReason, RemarkKind } from "./data-files/startup.ts";

const refusalReasons: Record<RefusalReason, (file: string) => string> = {
  "mixed-up": (file) =>
    `${file} is in the wrong folder for a server with a dataLogDir, unless you merged its folders when you copied them`,
  snapshot: (file) => `${file} is damaged, and no other snapshot loads`,
  "no-snapshot": (file) => `it has ${file}, but no snapshot (3.4 starts, and so does snapshot.trust.empty=true)`,
  log: (file) => `${file} is damaged`,
  "empty-log": (file) => `${file} is empty`,
  "empty-last-log": (file) => `${file} is empty (3.9.3 and later delete that file, and start)`,
  "epoch-file": (file) => `${file} does not contain a number`,
  "current-epoch": (file) => `${file} is older than the last zxid`,
  "accepted-epoch": () => "its acceptedEpoch is below its currentEpoch",
};

const remarks: Record<Exclude<RemarkKind, "no-logs">, (file: string) => string> = {
  "skipped-snapshot": (file) => `${file} is damaged or incomplete, so the server skips it.`,
  "cut-log": (file) => `${file} ends in an incomplete record, which the server ignores. A crash can cause this.`,
  "unread-records": (file) =>
    `${file} is damaged in the middle. The server ignores the rest of that file, which may have more writes.`,
  suffix: (file) => `The server loads ${file} despite its suffix. ZooKeeper 3.4 ignores that file.`,
  "long-record": (file) => `${file} has a very long record. The server starts only with a raised jute.maxbuffer.`,
  gap: (file) => `ZooKeeper 3.9.4 and later refuse to start, because of the gap before ${file}.`,
  "temporary-epoch": (file) => `The epoch comes from ${file}. Releases before 3.5.10, 3.6.3 and 3.7.1 refuse to start.`,
  "updating-epoch": (file) => `ZooKeeper 3.4.6 to 3.4.14 start all the same, because ${file} exists.`,
};

function needed({ need, unit }: Support): string {
  return `${plural(need, unit === "groups" ? "group" : "vote")} ${pluralForm(need, "is", "are")} needed`;
}

export const messages = (program: string) => ({
  assumedMembers: (directories: number, support: Support) =>
    `${plural(directories, "directory", "directories")}, so ${plural(support.of, "voter is", "voters are")} assumed, and ${needed(support)}. If there are more, add the zoo.cfg or --servers.`,
  knownMembers: (source: string, support: Support) => `The members are those of ${source}, so ${needed(support)}.`,
  missing: (sids: readonly number[]) =>
    `The data of ${servers(sids)} was not given, and may have newer writes. ${pluralForm(sids, "That server counts", "Those servers count")} as down.`,
  refuses: (sid: number, { reason, file, values }: Refusal) =>
    `S${sid} cannot start: ${refusalReasons[reason](file)}${values === undefined ? "" : ` (${values})`}. It counts as down, and its files may have newer writes.`,
  abstains: (sid: number) => `S${sid} may not vote, because it has no data and db.autocreate=false. It counts as down.`,
  hole: (sid: number, { after, upTo, file }: Hole) => {
    const from = after === 0n ? "" : ` after ${shortZxid(after)}`;
    if (counterOf(upTo) === 0) {
      return `S${sid} may have a hole in its data: it cannot load ${file}, so it may lack writes${from} from before epoch ${epochOf(upTo)}.`;
    }
    return `S${sid} has a hole in its data: it starts without the writes${from} up to ${shortZxid(upTo)}, and does not notice (see ${file}).`;
  },
  holeStays: (sid: number) =>
    `Joining a leader may not repair S${sid}. Before you start it, follow the steps that ${program} diagnose prints for its directory.`,
  hiddenLoss:
    "A run may lose more writes than it shows: it compares zxids, and on these disks they do not prove which writes a server has.",
  reusedZxids: `Some servers logged different writes under the same zxids, and can keep different data after they join. Before you start them, follow the steps that ${program} explain prints.`,
  equalLoadingTimes: `This run assumes that all servers load their data equally fast. Real ones do not, so start them in the order that ${program} explain prints.`,
  empty: (sids: readonly number[]) =>
    `Check that ${servers(sids)} really ${pluralForm(sids, "has", "have")} no data: a renamed version-2, or a broken link to it, looks the same.`,
  noLogs: (sid: number) =>
    `S${sid} has a snapshot, but no transaction log. If it has a dataLogDir, pass that too: it may have newer writes.`,
  sidFromName: (sid: number, directory: string) => `${directory} has no myid file, so its name gave the id ${sid}.`,
  remarks,
});

export type DiskMessages = ReturnType<typeof messages>;
