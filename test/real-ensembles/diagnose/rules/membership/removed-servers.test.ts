import { configWith, looking, repeatedRefusals, serverLog } from "../../support/case-inputs.ts";
import { refusedEntry } from "../../support/log-builder.ts";
import { testInputs } from "../../support/near-misses.ts";
import { ensembleOf, notServing, serves } from "../../support/small-ensembles.ts";

const calls = [looking, ...repeatedRefusals(4)];
const restarted = (setting: string, entries = calls) => ({
  ...serverLog(1, [0, "Starting quorum peer"], ...entries),
  ...configWith(setting),
  myid: "1",
});

testInputs("old-list", [
  [
    "another member answers",
    { ...serverLog(1, ...calls), ...notServing(2) },
    { how: "unread", strangers: [4], severity: "error" },
  ],
  ["the ensemble has a leader", ensembleOf({ 1: calls, 3: serves(3) }), { severity: "warning", isLed: true }],
  ["the unlisted server still logs", ensembleOf({ 1: calls, 4: [looking] })],
  ["a peer may have handed on the list", restarted("standaloneEnabled=false"), { how: "handed-on" }],
  ["the list is dynamic", restarted("reconfigEnabled=true"), { how: "dynamic" }],
  ["the server calls only while it starts", restarted("reconfigEnabled=true", [looking, refusedEntry(1, 4)])],
  ["the server's own zoo.cfg is unknown", { ...restarted("reconfigEnabled=true"), myid: "2" }],
]);
