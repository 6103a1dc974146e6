/** Tests servers that cannot write a new leader's epoch, with the operating system's error in several languages. */
import { expect } from "vitest";
import { sampleEach } from "../../../../support/tiers.ts";
import { type LogEntry, logOf, notificationEntry } from "../../support/log-builder.ts";
import { diagnoseTexts } from "../../support/rule-tester.ts";

const file = "java.io.FileNotFoundException: /data/version-2/acceptedEpoch.tmp";

const leaderEntries = (reason: string): LogEntry[] => [
  [0, "LOOKING"],
  notificationEntry(0.1, 1, "LOOKING", 3),
  [0.3, "LEADING"],
  [1, "Unexpected exception causing shutdown while sock still open", `${file} (${reason})`],
];
const followerEntries = (reason: string): LogEntry[] => [
  [0, "LOOKING"],
  notificationEntry(0.1, 3),
  [0.3, "FOLLOWING"],
  [1, "Exception when following the leader", `${file} (${reason})`],
  [1.1, "LOOKING"],
];

sampleEach([
  ["Permission denied", "denied"],
  ["Permission non accordée", "denied"],
  ["Keine Berechtigung", "denied"],
  ["Permesso negato", "denied"],
  ["No queda espacio en el dispositivo", "full"],
  ["デバイスに空き領域がありません", "full"],
  ["На устройстве не осталось свободного места", "full"],
])("%s is reported at its first occurrence, for leaders and followers", async (reason, problem) => {
  const files = { "zk2.log": logOf(2, ...followerEntries(reason)), "zk3.log": logOf(3, ...leaderEntries(reason)) };
  expect((await diagnoseTexts(files)).findings).toMatchObject([
    { kind: "disk-failed", problem, sids: [2, 3], runs: true },
  ]);
});
