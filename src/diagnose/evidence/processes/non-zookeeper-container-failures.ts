/**
 * Finds failures of other containers, such as Kafka, in the output of Docker Compose or kubectl. JVM and shell errors
 * look the same for any program, so only the line prefix shows which container failed.
 */

import { exitErrorPatterns } from "../../../logs/patterns/process-exit-errors.ts";
import type { Evidence } from "../../model/finding.ts";
import { isServerLog } from "../clients/client-log.ts";
import type { Document } from "../pasted-text/split-into-lines.ts";

export interface NeighbourFailure {
  /** The name of the container in the line prefix, such as "kafka_1". */
  readonly name: string;
  /** Whether the failure ended the container. */
  readonly endedContainer: boolean;
  readonly evidence: Evidence;
}

/** The line prefixes of Docker Compose and `kubectl logs --prefix`. */
const prefix = /^(?:([\w.@-]+) +\| ?|\[pod\/([\w.-]+)\/[\w.-]+\] ?)(?=\S)/;
const zooKeeperName = /zoo|zk/i;
/** Failures that ZooKeeper cannot have caused in another container, such as running out of memory. */
const localFailures: ReadonlySet<string> = new Set([
  ...["no-jvm", "jvm-crashed", "script-failed", "out-of-memory", "disk-error", "thread-died"],
]);

export function readNeighbourFailures(document: Document): NeighbourFailure[] {
  const lines = document.lines.flatMap((line, at) => {
    const [matched = "", ...names] = prefix.exec(line) ?? [];
    const name = names.find(Boolean);
    return name === undefined ? [] : [{ name, at, said: line.slice(matched.length).replace(/^# /, "").trim() }];
  });
  const names = new Set(lines.map(({ name }) => name));
  // Without a container named like "zoo" or "zk", there is no way to tell ZooKeeper from other programs, so report
  // nothing.
  if (names.size < 2 || ![...names].some((name) => zooKeeperName.test(name))) return [];
  return [...names].flatMap((name): NeighbourFailure[] => {
    if (zooKeeperName.test(name)) return [];
    const ownLines = lines.filter((line) => line.name === name);
    if (isServerLog(ownLines.map(({ said: message }) => message).join("\n"))) return [];
    const ended = new RegExp(`^\\S*${name.replace(/\W/g, "\\$&")} exited with code (?!0\\b)\\d`, "m").test(
      document.text,
    );
    return ownLines.flatMap(({ at, said: message }): NeighbourFailure[] => {
      const entry = exitErrorPatterns.map(({ parse }) => parse(message, "")).find(Boolean);
      if (entry?.kind !== "failure" || !localFailures.has(entry.signature)) return [];
      const isFatal = entry.signature === "no-jvm" || entry.signature === "jvm-crashed";
      const evidence = document.evidenceAt(at, message);
      // If the error mentions ZooKeeper, the container may have exited because of ZooKeeper. Confluent's `cub zk-ready`
      // check is an example.
      return [{ name, endedContainer: (ended || isFatal) && !zooKeeperName.test(message), evidence }];
    });
  });
}
