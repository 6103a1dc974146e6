/** Which configuration file a server read, according to its log. */

import { type ImageVariables, variablesOfImage } from "../../../core/formats/containers/images.ts";
import type { Evidence } from "../model/finding.ts";
import type { Document } from "./pasted-text/document.ts";

export interface LoadedConfigPath {
  readonly path: string;
  /** Undefined unless a known image generated the file. */
  readonly image: ImageVariables | undefined;
  readonly evidence: Evidence;
}

/** QuorumPeerConfig.parse. */
const readingMessage = /Reading configuration from: (\S+)/;

/** Returns only the file of the last start. */
export function readLoadedConfigPaths(document: Document): LoadedConfigPath[] {
  const { lines } = document;
  const at = lines.findLastIndex((line) => readingMessage.test(line));
  // In V8, a part of the text would keep all of it in memory, for each file in which a server starts.
  const line = structuredClone(lines[at] ?? "");
  const path = readingMessage.exec(line)?.[1]?.replace(/[^/]+\/\.\.\//g, "");
  if (path === undefined) return [];
  return [{ path, image: imageOf(path, document.text), evidence: document.evidenceAt(at, line) }];
}

function imageOf(path: string, text: string): ImageVariables | undefined {
  if (path === "/conf/zoo.cfg") return variablesOfImage("zookeeper");
  if (path.startsWith("/opt/bitnami/")) return variablesOfImage("bitnami/zookeeper");
  return /^===> (?:Configuring|Launching)/m.test(text) ? variablesOfImage("cp-zookeeper") : undefined;
}
