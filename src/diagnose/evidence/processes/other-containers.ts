/**
 * Programs that fail beside ZooKeeper, where the output of several containers stands in one text. A JVM or a shell says the same
 * whatever it was to run: whose line it is tells the name before it.
 */

import { exitErrorPatterns } from "../../../logs/messages/exit-errors.ts";
import type { Evidence } from "../../model/finding.ts";
import { isServerLog } from "../clients/client-log.ts";
import type { Document } from "../document/document.ts";

export interface NeighbourFailure {
  /** As its lines have it, "kafka_1". */
  readonly name: string;
  /** Whether it ended with that, and was not merely hampered. */
  readonly isEnd: boolean;
  readonly evidence: Evidence;
}

/** Of docker compose, and of `kubectl logs --prefix`. */
const prefix = /^(?:([\w.@-]+) +\| ?|\[pod\/([\w.-]+)\/[\w.-]+\] ?)(?=\S)/;
const ofZooKeeper = /zoo|zk/i;
/** What programs say of themselves; other exceptions may come of a ZooKeeper that does not answer. */
const own: ReadonlySet<string> = new Set([
  ...["no-jvm", "jvm-crashed", "script-failed", "out-of-memory", "disk-error", "thread-died"],
]);

export function readNeighbourFailures(document: Document): NeighbourFailure[] {
  const lines = document.lines.flatMap((line, at) => {
    const [front = "", ...names] = prefix.exec(line) ?? [];
    const name = names.find(Boolean);
    return name === undefined ? [] : [{ name, at, said: line.slice(front.length).replace(/^# /, "").trim() }];
  });
  const names = new Set(lines.map(({ name }) => name));
  // Where nobody is called after ZooKeeper, names do not tell.
  if (names.size < 2 || ![...names].some((name) => ofZooKeeper.test(name))) return [];
  return [...names].flatMap((name): NeighbourFailure[] => {
    if (ofZooKeeper.test(name)) return [];
    const written = lines.filter((line) => line.name === name);
    if (isServerLog(written.map(({ said }) => said).join("\n"))) return [];
    const ended = new RegExp(`^\\S*${name.replace(/\W/g, "\\$&")} exited with code (?!0\\b)\\d`, "m").test(
      document.text,
    );
    return written.flatMap(({ at, said }): NeighbourFailure[] => {
      const entry = exitErrorPatterns.map(({ parse }) => parse(said, "")).find(Boolean);
      if (entry?.kind !== "failure" || !own.has(entry.signature)) return [];
      const isFatal = entry.signature === "no-jvm" || entry.signature === "jvm-crashed";
      const evidence = document.evidenceAt(at, said);
      // `cub zk-ready` waits for ZooKeeper, and gives up.
      return [{ name, isEnd: (ended || isFatal) && !ofZooKeeper.test(said), evidence }];
    });
  });
}
