import { maskSecrets } from "../../text/mask-secrets.ts";
import type { Entry, Pattern } from "../model/record.ts";

/** Longest text of a message that is kept: enough to know the line again. */
const maxText = 300;

/**
 * A pattern for a failure. Its `args` are the named groups of the expression, and `text`, the message itself.
 *
 * @param words as in {@link Pattern}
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

/** What a line says, and what its thread tells: that the server has no port for clients; of a leader's, whom it serves. */
export type ThreadAwareEntry = Entry & { readonly isClosed?: true; readonly handler?: string };

/** The address of a learner, in the name of the thread that serves it (LearnerHandler.run). */
const served = /^LearnerHandler-\/?(\S+:\d+)/;

/**
 * The same pattern, which also notes what QuorumPeer's thread is called on a server without any port for clients (from
 * 3.5.5): it is the one place that counts the ports of server lines and dynamic files.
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
