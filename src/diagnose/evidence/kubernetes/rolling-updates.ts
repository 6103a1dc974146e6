/** Rolling updates that end the next server before the last one is back, as `kubectl get pods -w` shows them. */

import type { Evidence } from "../../model/finding.ts";
import type { Document } from "../document/document.ts";
import { areDeploymentsZeroBased } from "../document/workload-names.ts";
import { parsePodRow } from "./pod-rows.ts";

export interface UnsafeRollingUpdate {
  /** The one that had only just been started, and the one that was ended then. */
  readonly started: { readonly name: string; readonly sid: number | undefined };
  readonly ended: { readonly name: string; readonly sid: number | undefined };
  /** How old the first was when it was taken for ready, in seconds. */
  readonly age: number;
  readonly evidence: Evidence;
}

/** A server that is asked whether it serves is not ready sooner, in seconds. */
const soon = 20;

export function readUnsafeRollingUpdates(document: Document): UnsafeRollingUpdate[] {
  if (!/\bTerminating\b/.test(document.text)) return [];
  const isFromZero = areDeploymentsZeroBased(document.text);
  const ending = new Set<string>();
  let started: (UnsafeRollingUpdate["started"] & { readonly age: number }) | undefined;
  return document.lines.flatMap((line, at): UnsafeRollingUpdate[] => {
    const row = parsePodRow(line, isFromZero);
    if (!row?.isServer) return [];
    const { name, sid, state } = row;
    const seconds = /^(\d+)s$/.exec(row.age)?.[1];
    if (row.isReady && ending.has(name) && seconds !== undefined) {
      started = { name, sid, age: Number(seconds) };
      ending.delete(name);
    }
    if (state !== "Terminating" || ending.has(name)) return [];
    ending.add(name);
    const before = started;
    started = undefined;
    if (!before || before.name === name || before.age > soon) return [];
    const evidence = document.evidenceAt(at);
    return [{ started: before, ended: { name, sid }, age: before.age, evidence }];
  });
}
