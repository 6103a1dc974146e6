import { toFlowStyle } from "../text/yaml-flow-style.ts";
import { type Snapshot, toScenarioData } from "./ensemble-to-scenario.ts";
import type { StatusMessages } from "./messages.en.ts";

export function renderScenario(snapshot: Snapshot, caveats: readonly string[], messages: StatusMessages): string {
  const { servers, ...fields } = toScenarioData(snapshot);
  const comments = snapshot.servers.map(({ report }) =>
    [
      report?.target.address,
      report && report.sid === undefined && messages.yaml.assumedSid,
      report?.zxid === undefined && messages.yaml.assumedZxid,
    ]
      .filter(Boolean)
      .join(", "),
  );
  const lines = [
    ...caveats.map((caveat) => `# ${caveat}`),
    "servers:",
    ...servers.map((server, index) => `  - ${toFlowStyle(server)} # ${comments[index]}`),
    ...Object.entries(fields).map(([name, value]) => `${name}: ${toFlowStyle(value)}`),
  ];
  return `${lines.join("\n")}\n`;
}
