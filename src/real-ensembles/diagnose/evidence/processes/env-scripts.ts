/** After an error in a file that the start script sources, Bash still starts the server, but without its settings. */

import { translateOsMessages } from "../../../logs/os-messages.ts";
import type { Evidence } from "../../model/finding.ts";
import type { Document } from "../pasted-text/document.ts";

export interface EnvScriptError {
  readonly path: string;
  readonly reason: string;
  readonly evidence: Evidence;
}

const shellError =
  /(?:^|[\s|])((?:\/|\.\.?\/)?[^\s:|]*(?:\.env|env\.sh|\/etc\/(?:default|sysconfig)\/[^\s:]+|profile|\.bashrc)): line \d+: (\S.*)$/;
/** Such a message below a shell error shows that the start continued. */
const startContinues =
  /JMX enabled by default|^.{0,80}Using config: |Starting zookeeper \.\.\.(?!.*FAILED)|Reading configuration from: /;

export function readEnvScriptErrors(document: Document): EnvScriptError[] {
  if (!/env|profile|bashrc|\/etc\//.test(document.text)) return [];
  const { lines } = document;
  const last = lines.findLastIndex((line) => startContinues.test(line));
  return lines.slice(0, Math.max(last, 0)).flatMap((line, at) => {
    const [, path, reason = ""] = shellError.exec(translateOsMessages(line)) ?? [];
    const evidence = document.evidenceAt(at);
    return path === undefined ? [] : [{ path, reason, evidence }];
  });
}
