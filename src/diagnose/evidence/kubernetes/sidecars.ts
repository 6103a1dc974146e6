/** Istio's proxies beside servers, which call them at another address than that at which these listen for each other. */

import type { Evidence } from "../../model/finding.ts";
import type { Document } from "../document/document.ts";

/** A container of that name, or what has it put into each pod. */
const sidecar =
  /\bistio-proxy\b|sidecar\.istio\.io\/inject["']?\s*[:=]\s*["']?true|\bistio-injection["']?\s*[:=]\s*["']?enabled/;
/** Ports that the proxy leaves alone. */
const excluded = /traffic\.sidecar\.istio\.io\/exclude(?:Inbound|Outbound)Ports/;
const listensAll = /quorumListenOnAllIPs\s*[:=]\s*["']?true|LISTEN_ALLIPS_ENABLED/i;

/** Whether a text shows that servers listen at all addresses, or are called past the proxy. */
export function bypassesSidecar(text: string): boolean {
  return excluded.test(text) || listensAll.test(text);
}

export function readSidecars(document: Document): Evidence[] {
  if (!sidecar.test(document.text) || bypassesSidecar(document.text)) return [];
  const at = document.lines.findIndex((line) => sidecar.test(line));
  return [document.evidenceAt(at)];
}
