/** Words what each server would vote with now. */
import type { ElectionTableMessages } from "../../messages/election-table.en.ts";
import type { Range, ZooKeeperView } from "../../trace/trace-view.ts";
import { currentVoteAt, findNewEpochStarts } from "../../writes/current-votes.ts";
import { isBareZxid } from "../../zxid.ts";

/** Explains each zxid such as 1:0 that first appears in `step`. Undefined if there is none. */
export function describeNewEpochStarts(
  view: ZooKeeperView,
  step: Range,
  messages: ElectionTableMessages,
): string | undefined {
  const sentences = findNewEpochStarts(view, step).map((origin) =>
    origin.kind === "copy"
      ? messages.current.copiedStart(origin.epoch, origin.leader, origin.receivers, origin.otherFollowers)
      : messages.current.keptStart(origin.epoch, origin.leader),
  );
  if (sentences.length === 0) return undefined;
  const { servers } = view.trace.header.cluster;
  if (servers.some(({ sid }) => isBareZxid(currentVoteAt(view, sid, step.to).zxid))) sentences.push(messages.bareZxid);
  return messages.sentences(sentences);
}
