import { maskSecrets } from "../../text/mask-secrets.ts";
import type { Entry, Pattern } from "../model/record.ts";

/** The maximum length of the stored message text. It is enough to recognize the line. */
const maxText = 300;

/**
 * Defines the pattern for a failure message. The entry's `args` are the expression's named groups, plus the message as
 * `text`.
 *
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
 * An entry with facts from the thread name: `isClosed` if there is no client port, `handler` for a learner's address.
 */
export type ThreadAwareEntry = Entry & { readonly isClosed?: true; readonly handler?: string };

/** Matches the learner's address in the name of the leader's thread for it (LearnerHandler.run). */
const served = /^LearnerHandler-\/?(\S+:\d+)/;

/**
 * Wraps a pattern to add facts from the thread name. Since 3.5.5, QuorumPeer's thread name shows whether the server has
 * any client port. No other log text accounts for ports set in server lines and dynamic files.
 */
export function withClientPortCheck({ words, parse }: Pattern): Pattern {
  const isClosed = (thread: string) => thread.includes("(plain=disabled)(secure=disabled)");
  return {
    words,
    parse: (message, thread): ThreadAwareEntry | undefined => {
      const entry = parse(message, thread);
      if (entry && isClosed(thread)) return { ...entry, isClosed: true };
      const isServed = entry?.kind === "learner" || (entry?.kind === "failure" && entry.signature === "learner-broken");
      const handler = isServed ? served.exec(thread)?.[1] : undefined;
      return entry && handler !== undefined ? { ...entry, handler } : entry;
    },
  };
}
