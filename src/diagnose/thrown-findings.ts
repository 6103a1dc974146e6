/** What exceptions say that were copied alone. */

import { exitFindingFromException } from "./ending.ts";
import type { Facts } from "./facts/facts.ts";
import type { Finding } from "./model/finding.ts";

/** Connections fail for others, too; and clients have exceptions of their own, and of the libraries that they use. */
const ofOthers =
  /\b(?:Connect|Socket\w*|NoRouteToHost|EOF|Keeper|Interrupted|ClosedChannel)Exception\b|KeeperErrorCode|^(?!javax?\.|sun\.|org\.apache\.(?:zookeeper|jute)\.|org\.eclipse\.jetty\.|io\.(?:netty|prometheus)\.)/;

/** Why servers do not start, or stay up, by nothing but such exceptions. */
export function stackTraceFindings(about: Facts): Finding[] {
  const isDown = about.kills.length > 0 || about.answers.some(({ mode }) => mode === "not-serving");
  return about.thrown
    .filter(({ from, evidence }) => from === "start" || (from === "untold" && isDown && !ofOthers.test(evidence.text)))
    .map(({ evidence }) => exitFindingFromException(evidence, evidence.text, about));
}
