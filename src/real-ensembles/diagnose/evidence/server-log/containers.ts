/** Several containers can share one log. A prefix then says which of them wrote a line. */

/** From Environment.logEnv. */
const releaseKey = "Server environment:zookeeper.version=";
export const releaseLineBytes = 400;

/** The container or pod before a line, such as "zoo1_1 |". Empty if there is none. */
export function prefixOf(line: string): string {
  return /^(?:\[pod\/[^\]]*\]|[\w.-]+ +\|)/.exec(line)?.[0] ?? "";
}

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
  const counts = new Map<string, number>();
  for (const line of text.split("\n").filter(Boolean)) {
    const prefix = prefixOf(line);
    counts.set(prefix, (counts.get(prefix) ?? 0) + 1);
  }
  const [first, ...others] = new Set(counts.values());
  return others.length === 0 ? (first ?? null) : null;
}
