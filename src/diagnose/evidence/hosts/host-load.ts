/** Full disks, long collections and pings, as a terminal shows them. */

import type { Evidence } from "../../model/finding.ts";
import { evidenceAt } from "../../model/occurrence.ts";
import { commandTarget } from "../document/command-target.ts";

interface Shown {
  /** Where it is shown, "" where nothing says. */
  readonly host: string;
  readonly evidence: Evidence;
}

/** A file system with nothing left, by `df -h` or `df -i`. */
export interface FullDisk extends Shown {
  readonly mount: string;
}

/** For how long a JVM stood still to collect garbage, by its own log. */
export interface GcPause extends Shown {
  readonly ms: number;
}

export interface Ping extends Shown {
  readonly target: string;
  readonly answers: boolean;
}

export interface HostLoad {
  readonly disks: readonly FullDisk[];
  readonly collections: readonly GcPause[];
  readonly pings: readonly Ping[];
}

/** Discs and images are always full. */
const disk =
  /^\s*(?!\/dev\/(?:sr|loop|cd|dvd)|\S*iso)(?:\/dev\/\S+|overlay|[\w.-]+:\/\S*)\s+\S+\s+\S+\s+\S+\s+100%\s+(\/\S*)\s*$/;
/** Up to Java 8, and what -XX:+PrintGCApplicationStoppedTime adds; from 9 on. */
const inSeconds = /\breal=(\d+(?:[.,]\d+)?) secs|threads were stopped: (\d+(?:\.\d+)?) seconds/;
const inMs = /\bPause (?:Full|Young|Remark|Cleanup)\b.* (\d+(?:\.\d+)?)ms\s*$/;
/** A server stands still for less than that now and then, in ms. */
const longMs = 4000;
const pinged = /^-+ (\S+) ping statistics -+/;
const lost = /(\d+(?:\.\d+)?)% (?:packet loss|包丢失|丢包)/;

/** Undefined where a text has none of them. */
export function readHostLoad(file: string, text: string): HostLoad | undefined {
  if (!/100% +\/|\breal=|\bstopped: |\bPause |ping statistics/.test(text)) return undefined;
  const [disks, collections, pings]: [FullDisk[], GcPause[], Ping[]] = [[], [], []];
  let host = "";
  let target = "";
  for (const [at, line] of text.split(/\r\n|\r|\n/).entries()) {
    target = pinged.exec(line)?.[1] ?? target;
    if (!pinged.test(line)) host = commandTarget(line)?.host ?? host;
    const shown = { host, evidence: evidenceAt(file, at, line) };
    const mount = disk.exec(line)?.[1];
    if (mount !== undefined) disks.push({ ...shown, mount });
    const [, real, stopped] = inSeconds.exec(line) ?? [];
    const ms = Number(inMs.exec(line)?.[1] ?? Number((real ?? stopped ?? "0").replace(",", ".")) * 1000);
    if (ms >= longMs) collections.push({ ...shown, ms: Math.round(ms) });
    const loss = target === "" ? undefined : lost.exec(line)?.[1];
    if (loss === undefined) continue;
    pings.push({ ...shown, target, answers: Number(loss) < 100 });
    target = "";
  }
  return disks.length + collections.length + pings.length > 0 ? { disks, collections, pings } : undefined;
}
