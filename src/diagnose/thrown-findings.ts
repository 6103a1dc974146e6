/** What exceptions say that were copied alone. */

import { endOf } from "./ending.ts";
import type { Case } from "./facts/facts.ts";
import type { Finding } from "./model/finding.ts";

/** Connections fail for others, too; and clients have exceptions of their own, and of the libraries that they use. */
const ofOthers =
  /\b(?:Connect|Socket\w*|NoRouteToHost|EOF|Keeper|Interrupted|ClosedChannel)Exception\b|KeeperErrorCode|^(?!javax?\.|sun\.|org\.apache\.(?:zookeeper|jute)\.|org\.eclipse\.jetty\.|io\.(?:netty|prometheus)\.)/;

/** Why servers do not start, or stay up, by nothing but such exceptions. */
export function thrownFindings(about: Case): Finding[] {
  const isDown = about.kills.length > 0 || about.answers.some(({ mode }) => mode === "not-serving");
  return about.thrown
    .filter(({ from, evidence }) => from === "start" || (from === "untold" && isDown && !ofOthers.test(evidence.text)))
    .map(({ evidence }) => endOf(evidence, evidence.text, about));
}
