/** A Kafka folder gains a controller.log and a state-change.log each hour. Most have only the broker's routine lines. */

import { InputError } from "../../../core/errors/input-error.ts";
import type { Reread } from "../evidence/client-sessions.ts";

/** From Kafka's config/log4j.properties. ZooKeeper's own lines go to server.log. */
export const brokerLogName =
  /(?:^|[/\\])(?:controller|state-change|log-cleaner|kafka-request|kafka-authorizer)\.log\b[^/\\]*$/;
/** Each line is searched with the line break before it. */
const notRoutine = /\n(?!\[\d{4}-[\d :,-]+\] (?:INFO|DEBUG|TRACE) )|Exception|[Zz]oo[Kk]eeper|:2181/;
const maxLineLength = 1 << 20;

/**
 * Whether the file certainly has nothing to diagnose. This takes far less time than reading it as a log.
 * @param read undefined if the file can be read only once
 */
export async function isRoutineBrokerLog(file: string, read: Reread | undefined): Promise<boolean> {
  if (!read || !brokerLogName.test(file)) return false;
  let unfinishedLine = "\n";
  let isEmpty = true;
  try {
    for await (const chunk of read(file)) {
      const text = unfinishedLine + Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length).toString("latin1");
      const end = text.lastIndexOf("\n");
      unfinishedLine = text.slice(end);
      if (notRoutine.test(text.slice(0, end)) || unfinishedLine.length > maxLineLength) return false;
      isEmpty &&= end === 0;
    }
  } catch (error) {
    // The error is reported when the file is read as a log.
    if (error instanceof InputError) return false;
    throw error;
  }
  return !isEmpty && unfinishedLine === "\n";
}
