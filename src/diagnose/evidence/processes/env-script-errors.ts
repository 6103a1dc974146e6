/**
 * Files with settings that a start script reads by the way (`source`, `.`), and that the shell does not understand: bash goes
 * on, and starts the server without them.
 */

import { translateOsMessages } from "../../../logs/os-messages/chinese.ts";
import type { Evidence } from "../../model/finding.ts";
import type { Document } from "../document/document.ts";

export interface EnvScriptError {
  readonly path: string;
  /** What the shell says. */
  readonly reason: string;
  readonly evidence: Evidence;
}

const complaint =
  /(?:^|[\s|])((?:\/|\.\.?\/)?[^\s:|]*(?:\.env|env\.sh|\/etc\/(?:default|sysconfig)\/[^\s:]+|profile|\.bashrc)): line \d+: (\S.*)$/;
/** zkServer.sh, which says so when it has read them, and the server itself. */
const goesOn =
  /JMX enabled by default|^.{0,80}Using config: |Starting zookeeper \.\.\.(?!.*FAILED)|Reading configuration from: /;

export function readEnvScriptErrors(document: Document): EnvScriptError[] {
  if (!/env|profile|bashrc|\/etc\//.test(document.text)) return [];
  const { lines } = document;
  const last = lines.findLastIndex((line) => goesOn.test(line));
  return lines.slice(0, Math.max(last, 0)).flatMap((line, at) => {
    const [, path, reason = ""] = complaint.exec(translateOsMessages(line)) ?? [];
    const evidence = document.evidenceAt(at);
    return path === undefined ? [] : [{ path, reason, evidence }];
  });
}
