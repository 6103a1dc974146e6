import { groupBy } from "../trace/view/group-by.ts";
import { epochOf, hexZxid } from "../zxid.ts";
import type { DataFile } from "./evidence/data-dir/data-files.ts";
import type { EpochFile } from "./evidence/data-dir/epoch-files.ts";
import { type Facts, findingFromFiles } from "./facts/facts.ts";
import type { Evidence, Finding } from "./model/finding.ts";
import type { DatabaseProblem } from "./model/findings/startup.ts";

/** What keeps a server from loading its data, as the files show it. */
interface Misfit {
  readonly problem: DatabaseProblem;
  readonly reason: string;
  readonly evidence: readonly Evidence[];
  readonly empty?: readonly string[];
}

/** A zxid is a signed number: later epochs would be older than all others. */
const lastEpoch = 2 ** 31 - 1;

/** What a server finds wrong when it loads its data (QuorumPeer.loadDataBase, FileTxnSnapLog.restore), by folder. */
export function epochFindings({ epochs, dataFiles, myids }: Facts): Finding[] {
  return groupBy([...epochs, ...dataFiles], ({ evidence }) => folderOf(evidence.file)).flatMap((group): Finding[] => {
    const ofEpochs = group.filter((one): one is EpochFile => "epoch" in one);
    const files = group.filter((one): one is DataFile => "zxid" in one);
    const misfit = misfitIn(ofEpochs, files);
    if (!misfit) return [];
    const data = folderOf(folderOf(group[0].evidence.file));
    const owner = myids.find((myid) => folderOf(myid.file) === data)?.id;
    const { evidence, ...detail } = misfit;
    return [findingFromFiles("error", owner === undefined ? [] : [owner], evidence, { kind: "database", ...detail })];
  });
}

function misfitIn(epochs: readonly EpochFile[], files: readonly DataFile[]): Misfit | undefined {
  const of = (which: EpochFile["which"]) => epochs.find((one) => one.which === which);
  const [current, accepted] = [of("currentEpoch"), of("acceptedEpoch")];
  // QuorumPeer.readLongFromFile.
  const unread = epochs.find(({ evidence }) => !/^[+-]?\d+$/.test(evidence.text));
  if (unread) return { problem: "epoch-file", reason: unread.evidence.text, evidence: [unread.evidence] };
  const large = epochs.filter(({ epoch }) => epoch >= lastEpoch);
  if (large[0]) {
    const reason = `${large[0].which} ${large[0].epoch}`;
    return { problem: "epoch-large", reason, evidence: large.map(({ evidence }) => evidence) };
  }
  // The epoch in force cannot be later than the one that was accepted last, nor earlier than the last write.
  if (current && accepted && current.epoch > accepted.epoch) {
    const reason = `currentEpoch ${current.epoch} > acceptedEpoch ${accepted.epoch}`;
    return { problem: "accepted-epoch", reason, evidence: [current.evidence, accepted.evidence] };
  }
  const [newest] = [...files].sort((a, b) => (a.zxid < b.zxid ? 1 : -1));
  if (!newest) return undefined;
  if (current && epochOf(newest.zxid) > current.epoch) {
    const reason = `currentEpoch ${current.epoch} < zxid ${hexZxid(newest.zxid)}`;
    return { problem: "current-epoch", reason, evidence: [current.evidence, newest.evidence] };
  }
  const empty = newest.isEmpty ? newest : undefined;
  if (empty)
    return {
      ...{ problem: "cut-short", reason: empty.evidence.file, evidence: [empty.evidence] },
      ...(empty.which === "log" && { empty: [empty.name] }),
    };
  // Where the epochs are here, all of the folder is.
  const isWhole = epochs.length > 0 && files.every(({ which }) => which === "log");
  return isWhole ? { problem: "no-snapshot", reason: newest.evidence.file, evidence: [newest.evidence] } : undefined;
}

function folderOf(file: string): string {
  return file.replace(/(?:^|[/\\])[^/\\]*$/, "");
}
