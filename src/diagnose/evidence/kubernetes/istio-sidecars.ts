/**
 * Detects Istio sidecars, which can block elections. Istio before 1.10 forwards incoming connections to 127.0.0.1. By
 * default, a ZooKeeper server does not listen for peers on that address.
 */

import type { Evidence } from "../../model/finding.ts";
import type { Document } from "../pasted-text/split-into-lines.ts";

/** Matches Istio's proxy container, or a setting that adds this container to each pod. */
const sidecar =
  /\bistio-proxy\b|sidecar\.istio\.io\/inject["']?\s*[:=]\s*["']?true|\bistio-injection["']?\s*[:=]\s*["']?enabled/;
/** Matches an annotation that lets ports bypass Istio's proxy. */
const excludedPortsAnnotation = /traffic\.sidecar\.istio\.io\/exclude(?:Inbound|Outbound)Ports/;
const listensAll = /quorumListenOnAllIPs\s*[:=]\s*["']?true|LISTEN_ALLIPS_ENABLED/i;

/**
 * Returns whether a text has a setting that stops Istio from blocking elections, such as `quorumListenOnAllIPs=true`.
 */
export function bypassesSidecar(text: string): boolean {
  return excludedPortsAnnotation.test(text) || listensAll.test(text);
}

export function readSidecars(document: Document): Evidence[] {
  if (!sidecar.test(document.text) || bypassesSidecar(document.text)) return [];
  const at = document.lines.findIndex((line) => sidecar.test(line));
  return [document.evidenceAt(at)];
}
