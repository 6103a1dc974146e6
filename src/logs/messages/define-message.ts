import { maskSecrets } from "../../text/mask-secrets.ts";
import type { Entry, Pattern } from "../model/record.ts";

/**
 * The maximum length of the text stored with a parsed failure message. It is enough for a reader to recognize the log
 * line.
 */
const maxText = 300;

/**
 * Defines how to find and parse one failure message in a log. The result's `args` are the expression's named groups,
 * plus the message as `text`.
 *
 * @param signature the identifier by which other code recognizes this message, such as "own-id"
 * @param words the search keywords; see {@link Pattern}
 */
export function defineFailure(signature: string, words: readonly string[], expression: RegExp): Pattern {
  const parse: Pattern["parse"] = (message) => {
    const found = expression.exec(message);
    if (!found) return undefined;
    const { groups = {} } = found;
    const args: Record<string, string> = {};
    for (const name in groups) if (groups[name] !== undefined) args[name] = groups[name];
    args["text"] = message.length > maxText ? shorten(maskSecrets(message)) : message;
    return { kind: "failure", signature, args };
  };
  return { words, parse };
}

function shorten(text: string): string {
  return text.length > maxText ? `${text.slice(0, maxText)}…` : text;
}

/**
 * A parsed log message plus what its thread name shows: `isClosed` if the server has no client port, and `handler` for
 * the address of the learner that the thread serves.
 */
export type ThreadAwareEntry = Entry & { readonly isClosed?: true; readonly handler?: string };

/** Matches the learner's address in the name of the leader's thread for it (LearnerHandler.run). */
const learnerHandlerThread = /^LearnerHandler-\/?(\S+:\d+)/;

/**
 * Wraps a log message pattern so that its result also has what the thread name shows: a learner's address, or that the
 * server has no client port. QuorumPeer's thread name shows the ports since 3.5.5, and is the only log text that
 * includes ports set in `server.N` lines and dynamic files.
 */
export function withClientPortCheck({ words, parse }: Pattern): Pattern {
  const isClosed = (thread: string) => thread.includes("(plain=disabled)(secure=disabled)");
  return {
    words,
    parse: (message, thread): ThreadAwareEntry | undefined => {
      const entry = parse(message, thread);
      if (entry && isClosed(thread)) return { ...entry, isClosed: true };
      const isServed = entry?.kind === "learner" || (entry?.kind === "failure" && entry.signature === "learner-broken");
      const handler = isServed ? learnerHandlerThread.exec(thread)?.[1] : undefined;
      return entry && handler !== undefined ? { ...entry, handler } : entry;
    },
  };
}
