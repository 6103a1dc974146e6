/** Which configuration a server says it reads as it starts. */

import { type ImageVariables, variablesOfImage } from "../../../deployment/images.ts";
import type { Evidence } from "../../model/finding.ts";
import type { Document } from "../document/document.ts";

export interface LoadedConfigPath {
  readonly path: string;
  /** Of the image whose entry point has written it; undefined where none has, or it is not known. */
  readonly image: ImageVariables | undefined;
  readonly evidence: Evidence;
}

/** QuorumPeerConfig.parse */
const reads = /Reading configuration from: (\S+)/;

/** The last that a text names. */
export function readLoadedConfigPaths(document: Document): LoadedConfigPath[] {
  const { lines } = document;
  const at = lines.findLastIndex((line) => reads.test(line));
  const path = reads.exec(lines[at] ?? "")?.[1]?.replace(/[^/]+\/\.\.\//g, "");
  return path === undefined ? [] : [{ path, image: imageOf(path, document.text), evidence: document.evidenceAt(at) }];
}

function imageOf(path: string, text: string): ImageVariables | undefined {
  if (path === "/conf/zoo.cfg") return variablesOfImage("zookeeper");
  if (path.startsWith("/opt/bitnami/")) return variablesOfImage("bitnami/zookeeper");
  return /^===> (?:Configuring|Launching)/m.test(text) ? variablesOfImage("cp-zookeeper") : undefined;
}
