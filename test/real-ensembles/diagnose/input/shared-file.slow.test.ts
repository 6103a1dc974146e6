/** The logs of real ensembles that work at their end, merged as if all servers had written to one file. */

import { expect, test } from "vitest";
import { readLogs, serverOf } from "../../logs/support/all-recordings.ts";
import { interleaveLogs, layouts, parseRecordedLog } from "../../logs/support/layouts.ts";
import { diagnoseFiles } from "../support/test-rule.ts";

/** Three to five servers, of versions 3.4.0 to 3.9. */
const recordings = [
  "logs/3.4.0-once5-leader-killed",
  "logs/3.4.14-pause3-restart",
  "logs/3.5.8-seq3-leader-killed",
  "logs/3.8.0-reconfig-add-server",
  "logs/all-at-once-debug",
  "logs/leader-port-blocked",
  "logs/upgrade-3.4.5-to-3.5.9",
  "incidents/15-none",
  "incidents/2010-none",
  "incidents/07-term-follower",
  "incidents/2009-rolling-restart",
  "incidents/4005-rolling-restart",
  "incidents/3156-crash-loop",
];

/** With the id in every line, only in the names of some threads, and only in a few messages. */
const layoutNames = ["Apache's", "Apache's of 3.8, the id empty", "Strimzi's", "Confluent's"];

test.each(recordings)("%s has no false error in one file, in any layout", async (recording) => {
  const logs = Object.entries(readLogs(`fixtures/${recording}`)).map(([file, text]) => ({
    sid: String(serverOf(file)),
    lines: parseRecordedLog(text),
  }));
  for (const [name, layout] of Object.entries(layouts).filter(([one]) => layoutNames.includes(one))) {
    const { findings, looked } = await diagnoseFiles({ "server.log": interleaveLogs(logs, layout, () => "") });
    expect(looked.servers, name).toHaveLength(logs.length);
    const errors = findings.filter(({ severity }) => severity === "error").map(({ kind, sids }) => `${kind} S${sids}`);
    const trueErrors = recording.endsWith("crash-loop") ? ["stopped-outside S2"] : [];
    expect(trueErrors, name).toEqual(expect.arrayContaining(errors));
  }
});
