import { sidFromName } from "../../../logs/sid-from-name.ts";
import { type PodRow, parsePodRow } from "../kubernetes/pod-row.ts";
import { areDeploymentsZeroBased } from "../pasted-text/container-names.ts";
import type { Document } from "../pasted-text/split-into-lines.ts";
import { parseRunningContainer } from "../processes/process-lists.ts";
import { emptyStatusDetails, type StatusResponse } from "./status-response-type.ts";

/** A pod that is less than two minutes old is not expected to be ready yet. */
const startupAge = /^(?:\d+s|1m(?:\d+s)?)$/;
const crashLoopRestarts = 5;
const unitHeading = /^\W*([\w@.-]+)\.service - /;
const activeLine = /^\s*Active: active \(running\)/;

interface Process {
  readonly host: string;
  readonly sid: number | undefined;
  readonly isReady: boolean;
}

/** Reads `kubectl get pods`, `docker ps` and `systemctl status`. The last line of each server wins. */
export function readWorkloadStatus(document: Document): StatusResponse[] {
  const found = new Map<string, StatusResponse>();
  const isFromZero = areDeploymentsZeroBased(document.text);
  let service = "";
  for (const [at, raw] of document.lines.entries()) {
    service = unitHeading.exec(raw)?.[1] ?? service;
    const row = parsePodRow(raw, isFromZero);
    // With `kubectl get pods -w`, a later row can show that the pod has stopped.
    if (row && row.state !== "Running") found.delete(row.name);
    const process = activeLine.test(raw) ? serviceOf(service) : row ? podOf(row) : containerOf(raw);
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
  const isReady = row.isReady || startupAge.test(age);
  const isSteady = isReady || restarts < crashLoopRestarts;
  return isServer && state === "Running" && isSteady ? { host: name, sid, isReady } : undefined;
}

function containerOf(line: string): Process | undefined {
  const name = parseRunningContainer(line);
  return name === undefined
    ? undefined
    : { host: name, sid: sidFromName(name, false), isReady: !line.includes("(unhealthy)") };
}
