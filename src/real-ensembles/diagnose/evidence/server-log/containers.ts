/** Several containers can share one log. A prefix then says which of them wrote a line. */

import { groupBy } from "../../../../core/lists.ts";
import { prefixOf } from "../../../logs/read/shared-ends.ts";

/** From Environment.logEnv. */
const releaseKey = "Server environment:zookeeper.version=";
export const releaseLineBytes = 400;

/** Yields each ZooKeeper release that a starting server has logged, with the prefix of that line. */
export function* findReleases(bytes: Buffer): Generator<{ prefix: string; release: string }> {
  for (let key = bytes.indexOf(releaseKey); key >= 0; key = bytes.indexOf(releaseKey, key + 1)) {
    const lineStart = bytes.lastIndexOf("\n", key) + 1;
    const line = bytes.toString("latin1", Math.max(lineStart, key - releaseLineBytes), key + releaseKey.length + 12);
    const release = /version=(\d+\.\d+\.\d+)\D/.exec(line)?.[1];
    if (release) yield { prefix: prefixOf(line), release };
  }
}

/** Such as 100 after `--tail=100`. Null if the containers' counts differ. */
export function countLinesPerContainer(text: string): number | null {
  const [first, ...others] = new Set(splitByContainer(text).map(({ length }) => length));
  return others.length === 0 ? (first ?? null) : null;
}

/** The last 10 lines of a log can be the rest of one stack trace, without a time or a message. */
export function hasOnlyStackFrames(text: string): boolean {
  const isFrame = (line: string) => /^\s+at [\w$./<>]+\(/.test(line.slice(prefixOf(line).length));
  const files = text.split(/^==> .* <==$/m);
  return files.flatMap(splitByContainer).some((lines) => lines.every(isFrame));
}

function splitByContainer(text: string): string[][] {
  return groupBy(text.split("\n").filter(Boolean), prefixOf);
}
