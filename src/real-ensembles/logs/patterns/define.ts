import { maskSecrets } from "../../../core/text/mask-secrets.ts";
import type { Entry, Pattern } from "../records.ts";

/** Enough for the user to recognize the line. */
const maxTextLength = 300;

/** The entry's `args` hold the named groups of `expression`, and the message itself as `text`. */
export function defineFailure(signature: string, words: readonly string[], expression: RegExp): Pattern {
  const parse: Pattern["parse"] = (message) => {
    const found = expression.exec(message);
    if (!found) return undefined;
    const { groups = {} } = found;
    const args: Record<string, string> = {};
    for (const name in groups) if (groups[name] !== undefined) args[name] = groups[name];
    args["text"] = message.length > maxTextLength ? shorten(maskSecrets(message)) : message;
    return { kind: "failure", signature, args };
  };
  return { words, parse };
}

function shorten(text: string): string {
  return text.length > maxTextLength ? `${text.slice(0, maxTextLength)}…` : text;
}

/** `isClosed`: the server has no client port. `handler`: the address of the learner that the message is about. */
export type ThreadAwareEntry = Entry & { readonly isClosed?: true; readonly handler?: string };

/** A leader has one thread per learner, such as "LearnerHandler-/10.0.0.2:5140" (LearnerHandler.run). */
const learnerHandlerThread = /^LearnerHandler-\/?(\S+:\d+)/;

const learnerFailures: ReadonlySet<string> = new Set(["learner-broken", "learner-closed"]);

/** Makes a pattern read the thread name. It can show a learner's address or, since 3.5.5, that no client port is open. */
export function withThreadDetails({ words, parse }: Pattern): Pattern {
  // "clientPort is not set" does not prove this, because a `server.N` line can also set the port.
  const isClosed = (thread: string) => thread.includes("(plain=disabled)(secure=disabled)");
  return {
    words,
    parse: (message, thread): ThreadAwareEntry | undefined => {
      const entry = parse(message, thread);
      if (entry && isClosed(thread)) return { ...entry, isClosed: true };
      const isAboutLearner =
        entry?.kind === "learner" || (entry?.kind === "failure" && learnerFailures.has(entry.signature));
      const handler = isAboutLearner ? learnerHandlerThread.exec(thread)?.[1] : undefined;
      return entry && handler !== undefined ? { ...entry, handler } : entry;
    },
  };
}
