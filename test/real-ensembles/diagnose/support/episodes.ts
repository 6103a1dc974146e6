/** The recordings in fixtures/episodes. Each begins with a start of all servers, so any two can be joined. */
import { readLogs } from "../../logs/support/all-recordings.ts";
import type { Files } from "./test-rule.ts";

export type Day = "yesterday" | "today";

const dayMs = 86_400_000;

/** Both days were recorded within an hour, so yesterday's logs are moved back by three days. */
export function readEpisode(day: Day, fault: string): Files {
  const logs = readLogs(`fixtures/episodes/${day}/${fault}`);
  if (day === "today") return logs;
  const moveBack = (date: string) => new Date(Date.parse(date) - 3 * dayMs).toISOString().slice(0, 10);
  return Object.fromEntries(
    Object.entries(logs).map(([file, text]) => [file, text.replace(/^\d{4}-\d\d-\d\d/gm, moveBack)]),
  );
}

export function joinEpisodes(earlier: Files, later: Files): Files {
  return Object.fromEntries(Object.entries(later).map(([file, text]) => [file, earlier[file] + text]));
}
