/** Failures of other containers, whose output is mixed with that of the servers. */

import { exitErrorPatterns } from "../../../logs/patterns/process-exit-errors.ts";
import type { Evidence } from "../../model/finding.ts";
import { isServerLog } from "../client-log.ts";
import type { Document } from "../pasted-text/document.ts";
import { zooKeeperName } from "./system-kills.ts";

export interface NeighbourFailure {
  readonly name: string;
  readonly endedContainer: boolean;
  readonly evidence: Evidence;
}

/** The line prefixes of Docker Compose and `kubectl logs --prefix`. */
const prefix = /^(?:([\w.@-]+) +\| ?|\[pod\/([\w.-]+)\/[\w.-]+\] ?)(?=\S)/;
/** Failures that ZooKeeper cannot have caused in another container. */
const localFailures: ReadonlySet<string> = new Set([
  "no-jvm",
  "jvm-crashed",
  "script-failed",
  "out-of-memory",
  "disk-error",
  "thread-died",
]);

export function readNeighbourFailures(document: Document): NeighbourFailure[] {
  // Most logs have no prefixes, and need not be split into lines.
  if (!document.text.includes(" |") && !document.text.includes("[pod/")) return [];
  const lines = document.lines.flatMap((line, at) => {
    const [matched = "", ...names] = prefix.exec(line) ?? [];
    const name = names.find(Boolean);
    return name === undefined ? [] : [{ name, at, said: line.slice(matched.length).replace(/^# /, "").trim() }];
  });
  const names = new Set(lines.map(({ name }) => name));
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
      // An error that mentions ZooKeeper may come from a command that only waits for it, such as `cub zk-ready`.
      return [{ name, endedContainer: (ended || isFatal) && !zooKeeperName.test(message), evidence }];
    });
  });
}
