/** What lists of processes say of servers that run: `kubectl get pods`, `docker ps`, `systemctl status`. */

import { sidFromName } from "../../../logs/identity/id-from-name.ts";
import type { Document } from "../document/document.ts";
import { areDeploymentsZeroBased } from "../document/workload-names.ts";
import { type PodRow, parsePodRow } from "../kubernetes/pod-rows.ts";
import { parseRunningContainer } from "../processes/process-list.ts";
import { emptyStatusDetails, type StatusResponse } from "./status-response.ts";

/** So young a pod is not expected to be ready. */
const young = /^(?:\d+s|1m(?:\d+s)?)$/;
/** More often than that nobody starts a pod whose process runs: it ends again and again, which is told as that. */
const manyRestarts = 5;
/** What `systemctl status` begins with, and says further down. */
const unit = /^\W*([\w@.-]+)\.service - /;
const active = /^\s*Active: active \(running\)/;

interface Process {
  readonly host: string;
  readonly sid: number | undefined;
  readonly isReady: boolean;
}

/** The servers in a text that run, by the last row of each. */
export function readWorkloadStatus(document: Document): StatusResponse[] {
  const found = new Map<string, StatusResponse>();
  const isFromZero = areDeploymentsZeroBased(document.text);
  let service = "";
  for (const [at, raw] of document.lines.entries()) {
    service = unit.exec(raw)?.[1] ?? service;
    const row = parsePodRow(raw, isFromZero);
    // With `kubectl get pods -w` a later row says that it runs no more.
    if (row && row.state !== "Running") found.delete(row.name);
    const process = active.test(raw) ? serviceOf(service) : row ? podOf(row) : containerOf(raw);
    if (!process) continue;
    const { host, sid, isReady } = process;
    const evidence = document.evidenceAt(at);
    found.set(host, { ...emptyStatusDetails, sid, host, mode: isReady ? "running" : "unready", evidence });
  }
  return [...found.values()];
}

function serviceOf(name: string): Process | undefined {
  return /zoo|zk/i.test(name) ? { host: "", sid: undefined, isReady: true } : undefined;
}

function podOf({ name, sid, isServer, state, restarts, age, ...row }: PodRow): Process | undefined {
  const isReady = row.isReady || young.test(age);
  const isSteady = isReady || restarts < manyRestarts;
  return isServer && state === "Running" && isSteady ? { host: name, sid, isReady } : undefined;
}

function containerOf(line: string): Process | undefined {
  const name = parseRunningContainer(line);
  return name === undefined
    ? undefined
    : { host: name, sid: sidFromName(name, false), isReady: !line.includes("(unhealthy)") };
}
