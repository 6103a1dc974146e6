import { serverLog } from "../../support/case-inputs.ts";
import { badChecksum, disks, laterEpoch, writesOf } from "../../support/data-inputs.ts";
import { testInputs } from "../../support/near-misses.ts";

const withGap = writesOf(1, 6).toSpliced(2, 2);

testInputs("newest-data", [
  ["a single directory", disks([3])],
  [
    "one server is ahead",
    disks([3], [5], [4]),
    { severity: "note", sids: [2], zxid: "0x100000005", incomplete: [], diverged: [] },
  ],
  ["two servers are level", disks([5], [5], [4]), { sids: [1, 2], directories: ["zk1", "zk2"] }],
  ["the other directory is empty", disks([3], [0, "emptied"]), { sids: [1], withoutData: ["zk2"] }],
  ["the highest zxid follows a gap", disks([withGap], [2]), { sids: [2], incomplete: ["zk1"] }],
  ["the longest log cannot be loaded", disks([3], [5, "checksum"]), { sids: [1], incomplete: ["zk2"] }],
  ["a later epoch lacks older writes", disks([7], [laterEpoch], [5]), { sids: [2], diverged: ["zk1"] }],
  ["two directories have one id", { ...disks([3], [5]), "zk2/myid": "1" }],
  ["no directory can be loaded", disks([3, "checksum"], [5, "checksum"])],
]);

testInputs("data-hole", [
  [
    "one log has a gap",
    disks([withGap], [2], [2, "checksum"]),
    { severity: "error", basis: "observed", sids: [1], after: "0x100000002", stopsNewerReleases: true },
  ],
]);

testInputs("data-caveat", [
  ["a gap is a hole instead", disks([withGap])],
  [
    "the last snapshot is cut short",
    { ...disks([3]), "zk1/version-2/snapshot.100000002": "ZKSN" },
    { caveat: "skipped-snapshot", severity: "note" },
  ],
]);

const epochs = (current: number | string, accepted: number) => ({
  "zk1/version-2/currentEpoch": `${current}`,
  "zk1/version-2/acceptedEpoch": `${accepted}`,
});
const maxEpoch = 2 ** 31 - 1;
testInputs("database", [
  [
    "a wrong checksum",
    disks([3], [3, "checksum"]),
    {
      severity: "error",
      sids: [2],
      problem: "log",
      reason: "zk2/version-2/log.100000001",
      empty: undefined,
      isLastLog: undefined,
      basis: "observed",
    },
  ],
  [
    "an empty last log",
    { ...disks([3]), "zk1/version-2/log.100000004": "" },
    { problem: "cut-short", empty: ["log.100000004"], isLastLog: true },
  ],
  ["text for an epoch", { ...disks([3]), ...epochs("x", 1) }, { problem: "epoch-file", reason: "x" }],
  [
    "text for an epoch, without the data",
    { "zk2/myid": "2", "zk1/myid": "1", ...epochs("x", 1) },
    { problem: "epoch-file", sids: [1] },
  ],
  [
    "one server has the highest epoch",
    { ...disks([3], [3]), ...epochs(1, maxEpoch) },
    { problem: "epoch-large", sids: [1] },
  ],
  ["one more epoch fits", epochs(maxEpoch - 1, maxEpoch - 1)],
  ["the log and the files show one fault", { ...disks([3, "checksum"]), ...serverLog(1, badChecksum) }, { sids: [1] }],
  [
    "the log and the files show two faults",
    { ...disks([3, "epoch"]), ...serverLog(1, badChecksum) },
    { sids: [1] },
    { sids: [1] },
  ],
]);
