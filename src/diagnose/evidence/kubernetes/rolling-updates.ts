import type { Evidence } from "../../model/finding.ts";
import { areDeploymentsZeroBased } from "../pasted-text/container-names.ts";
import type { Document } from "../pasted-text/split-into-lines.ts";
import { parsePodRow } from "./pod-row.ts";

export interface UnsafeRollingUpdate {
  /** The pod that had just restarted when Kubernetes stopped the next one. */
  readonly started: { readonly name: string; readonly sid: number | undefined };
  readonly ended: { readonly name: string; readonly sid: number | undefined };
  /** The age at which the restarted pod was ready, in seconds. */
  readonly age: number;
  readonly evidence: Evidence;
}

/** A younger pod has probably not joined the ensemble yet, even if Kubernetes reports it as ready. */
const maxJoiningAgeSeconds = 20;

export function readUnsafeRollingUpdates(document: Document): UnsafeRollingUpdate[] {
  if (!/\bTerminating\b/.test(document.text)) return [];
  const isFromZero = areDeploymentsZeroBased(document.text);
  const terminating = new Set<string>();
  let started: (UnsafeRollingUpdate["started"] & { readonly age: number }) | undefined;
  return document.lines.flatMap((line, at): UnsafeRollingUpdate[] => {
    const row = parsePodRow(line, isFromZero);
    if (!row?.isServer) return [];
    const { name, sid, state } = row;
    const seconds = /^(\d+)s$/.exec(row.age)?.[1];
    if (row.isReady && terminating.has(name) && seconds !== undefined) {
      started = { name, sid, age: Number(seconds) };
      terminating.delete(name);
    }
    if (state !== "Terminating" || terminating.has(name)) return [];
    terminating.add(name);
    const before = started;
    started = undefined;
    if (!before || before.name === name || before.age > maxJoiningAgeSeconds) return [];
    const evidence = document.evidenceAt(at);
    return [{ started: before, ended: { name, sid }, age: before.age, evidence }];
  });
}
