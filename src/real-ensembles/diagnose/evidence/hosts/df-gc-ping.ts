import type { Evidence } from "../../model/finding.ts";
import type { Document } from "../pasted-text/document.ts";

interface OnHost {
  /** Where the command ran, if the host is named. */
  readonly host: string | undefined;
  readonly evidence: Evidence;
}

export interface FullDisk extends OnHost {
  readonly mount: string;
}

export interface GcPause extends OnHost {
  readonly ms: number;
}

export interface Ping extends OnHost {
  readonly target: string;
  readonly isReachable: boolean;
}

/** A row of `df`. Optical discs and images are always full. */
const fullDiskRow =
  /^\s*(?!\/dev\/(?:sr|loop|cd|dvd)|\S*iso)(?:\/dev\/\S+|overlay|[\w.-]+:\/\S*)\s+\S+\s+\S+\s+\S+\s+100%\s+(\/\S*)\s*$/;

export function readFullDisks(document: Document): FullDisk[] {
  return parseLines(document, (line) => {
    const mount = fullDiskRow.exec(line)?.[1];
    return mount === undefined ? undefined : { mount };
  });
}

/** From a GC log of Java 8 or older, or from -XX:+PrintGCApplicationStoppedTime. */
const pauseInSeconds = /\breal=(\d+(?:[.,]\d+)?) secs|threads were stopped: (\d+(?:\.\d+)?) seconds/;
/** From a GC log of Java 9 or later. */
const pauseInMs = /\bPause (?:Full|Young|Remark|Cleanup)\b.* (\d+(?:\.\d+)?)ms\s*$/;
/** Shorter pauses also happen on a healthy server. */
const minPauseMs = 4000;

export function readGcPauses(document: Document): GcPause[] {
  return parseLines(document, (line) => {
    const [, real, stopped] = pauseInSeconds.exec(line) ?? [];
    const ms = Number(pauseInMs.exec(line)?.[1] ?? Number((real ?? stopped ?? "0").replace(",", ".")) * 1000);
    return ms >= minPauseMs ? { ms: Math.round(ms) } : undefined;
  });
}

const pingStatistics = /^-+ (\S+) ping statistics -+/;
const packetLoss = /(\d+(?:\.\d+)?)% (?:packet loss|包丢失|丢包)/;

export function readPings(document: Document): Ping[] {
  let target: string | undefined;
  return parseLines(document, (line) => {
    target = pingStatistics.exec(line)?.[1] ?? target;
    if (target === undefined) return undefined;
    const loss = packetLoss.exec(line)?.[1];
    if (loss === undefined) return undefined;
    const ping = { target, isReachable: Number(loss) < 100 };
    target = undefined;
    return ping;
  });
}

const mentionsHostLoad = /100% +\/|\breal=|\bstopped: |\bPause |ping statistics/;

function parseLines<T>(document: Document, parse: (line: string) => T | undefined): (OnHost & T)[] {
  if (!mentionsHostLoad.test(document.text)) return [];
  let host: string | undefined;
  return document.lines.flatMap((line, index) => {
    // "--- zk2 ping statistics ---" looks like a heading for output from zk2, but zk2 is only being pinged.
    const target = pingStatistics.test(line) ? undefined : document.targetAt(index);
    if (target) host = target.host;
    const parsed = parse(line);
    return parsed === undefined ? [] : [{ host, evidence: document.evidenceAt(index), ...parsed }];
  });
}
