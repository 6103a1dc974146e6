import { ElectionTracker } from "../../../src/core/timeline/election-tracker.ts";
import type { ResultEvent } from "../../../src/core/trace/format/events.ts";
import { type Setting, type Story, tell } from "../trace/story.ts";

export function track(setting: Setting, ...story: Story): ElectionTracker {
  const view = tell(setting, story);
  const { header, events, result } = view.trace;
  const tracker = new ElectionTracker(header);
  for (const [index, event] of events.entries()) tracker.add(event, view.lineOf(index));
  if (result) tracker.finish(result as ResultEvent, view.lineOf(events.length));
  return tracker;
}

export const counts = (sid: number, ...supporters: number[]) => ({ type: "tally", sid, supporters });

/** The fields of a server whose state no log shows. */
export const unlogged = { inferred: ["state"] };
