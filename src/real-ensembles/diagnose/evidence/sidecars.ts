/**
 * Istio before 1.10 forwards incoming connections to 127.0.0.1, where a server does not listen for peers by default.
 */

import type { Evidence } from "../model/finding.ts";
import type { Document } from "./pasted-text/document.ts";

const sidecar =
  /\bistio-proxy\b|sidecar\.istio\.io\/inject["']?\s*[:=]\s*["']?true|\bistio-injection["']?\s*[:=]\s*["']?enabled/;
const excludedPortsAnnotation = /traffic\.sidecar\.istio\.io\/exclude(?:Inbound|Outbound)Ports/;
const listensAll = /quorumListenOnAllIPs\s*[:=]\s*["']?true|LISTEN_ALLIPS_ENABLED/i;

export function bypassesSidecar(text: string): boolean {
  return excludedPortsAnnotation.test(text) || listensAll.test(text);
}

export function readSidecars(document: Document): Evidence[] {
  if (!sidecar.test(document.text) || bypassesSidecar(document.text)) return [];
  const at = document.lines.findIndex((line) => sidecar.test(line));
  return [document.evidenceAt(at)];
}
