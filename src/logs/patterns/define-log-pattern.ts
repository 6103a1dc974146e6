import { maskSecrets } from "../../text/mask-secrets.ts";
import type { Entry, Pattern } from "../model/log-record-types.ts";

/** Failure messages are cut to this many characters, which is enough for the user to recognize the log line. */
const maxTextLength = 300;

/**
 * Creates the pattern for one failure message in a log. The parsed entry's `args` hold the named groups of
 * `expression`, and the message itself as `text`.
 *
 * @param signature the name by which other code refers to this message, such as "own-id"
 * @param words the search keywords; see {@link Pattern}
 */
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

/**
 * A parsed log message, with two details taken from the name of the thread that logged it:
 * - `isClosed`: the server has no client port
 * - `handler`: the address of the follower or observer that the message is about
 */
export type ThreadAwareEntry = Entry & { readonly isClosed?: true; readonly handler?: string };

/**
 * Captures the learner's address from a thread name such as "LearnerHandler-/10.0.0.2:5140". A leader has one such
 * thread per learner (LearnerHandler.run).
 */
const learnerHandlerThread = /^LearnerHandler-\/?(\S+:\d+)/;

/**
 * Wraps a log pattern so that it also reads the name of the thread that logged the message.
 *
 * A thread name can show the address of a follower or observer. Since ZooKeeper 3.5.5, it can also show that the server
 * has no client port.
 */
export function withThreadDetails({ words, parse }: Pattern): Pattern {
  // Checks whether the thread name shows that the server has no client port. The log message "clientPort is not set"
  // does not prove that, because a `server.N` line can also set the port.
  const isClosed = (thread: string) => thread.includes("(plain=disabled)(secure=disabled)");
  return {
    words,
    parse: (message, thread): ThreadAwareEntry | undefined => {
      const entry = parse(message, thread);
      if (entry && isClosed(thread)) return { ...entry, isClosed: true };
      const isAboutLearner =
        entry?.kind === "learner" || (entry?.kind === "failure" && entry.signature === "learner-broken");
      const handler = isAboutLearner ? learnerHandlerThread.exec(thread)?.[1] : undefined;
      return entry && handler !== undefined ? { ...entry, handler } : entry;
    },
  };
}
