/**
 * Several servers can share one file, as in the output of `kubectl logs -l` or `tail zk*.log`. The end of that file then
 * shows only how some of their logs end.
 */

/** Only one line in this many bytes is asked for its server, so that a file with one server costs next to nothing. */
const sampleBytes = 2 << 10;
const maxHeaderBytes = 200;
const newline = 10;
/** `head` and `tail` print "==> zk1/zookeeper.log <==" before each file. */
const heading = "==> ";

/** The container or pod before a line, such as "zoo1_1 |". Empty if there is none. */
export function prefixOf(line: string): string {
  return /^(?:\[pod\/[^\]]*\]|[\w.-]+ +\|)/.exec(line)?.[0] ?? "";
}

export class SharedEnds {
  #hasHeadings: boolean | undefined;
  /** A log may end in the first lines of a part, before any sample. */
  #previousMarkers: ReadonlySet<string> = new Set();

  /**
   * An offset in the last line that each log has in `part`, in ascending order.
   * @param part the next part of the file, which begins with a whole line
   */
  find(part: Buffer): number[] {
    this.#hasHeadings ??= part.subarray(0, sampleBytes).includes(heading);
    return this.#hasHeadings ? findHeadings(part) : this.#findLastMarkers(part);
  }

  #findLastMarkers(part: Buffer): number[] {
    const sampled = sampleMarkers(part);
    const markers = new Set([...this.#previousMarkers, ...sampled]);
    this.#previousMarkers = sampled;
    if (markers.size < 2) return [];
    const offsets = [...markers].map((marker) => part.lastIndexOf(marker, undefined, "latin1"));
    return offsets.filter((offset) => offset >= 0).sort((a, b) => a - b);
  }
}

function findHeadings(part: Buffer): number[] {
  const offsets: number[] = [];
  for (let at = part.indexOf(`\n${heading}`); at >= 0; at = part.indexOf(`\n${heading}`, at + 1)) offsets.push(at);
  return offsets;
}

/** A marker is the text by which a line names its server. */
function sampleMarkers(part: Buffer): Set<string> {
  const markers = new Set<string>();
  for (let from = 0; from < part.length; from += sampleBytes) {
    const start = part.lastIndexOf(newline, from) + 1;
    const header = part.toString("latin1", start, start + maxHeaderBytes);
    const marker = prefixOf(header) || /\[myid:\d+\]/.exec(header)?.[0];
    if (marker) markers.add(marker);
  }
  return markers;
}
