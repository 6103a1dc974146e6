/** Servers that were asked and said nothing, where others that were asked alike did. */
import { typedIn } from "../../../text/shell-prompt.ts";
import { type Asked, askedIn, portIn } from "../document/command-target.ts";
import { loopAt } from "../document/shell-loops.ts";

export interface Unanswered extends Asked {
  readonly port: number | null;
  /** Where a terminal shows that it was asked, 1-based. */
  readonly line: number;
}

/** `echo srvr | nc zk1 2181`: netcat says nothing of a port that is closed. */
const asks = /\b(?:ruok|srvr|stat|mntr|conf|cons|dump|envi|isro|wchs)\b.*\b(?:nc|ncat|netcat)\b/;

export function unansweredIn(lines: readonly string[]): Unanswered[] {
  const asked = lines.flatMap((line, at) => {
    if (!asks.test(line)) return [];
    const { turns, printed } = loopAt(lines, at) ?? {};
    if (turns && printed) {
      return printed.map(({ heading, below }, turn) => ({
        asked: askedIn(lines[heading] ?? "") ?? askedIn(turns[turn]?.commands ?? ""),
        port: portIn(turns[turn]?.commands ?? ""),
        line: heading + 1,
        isSilent: below.every((place) => isBlank(lines[place])),
      }));
    }
    const command = turns ? undefined : typedIn(line);
    const next = lines.slice(at + 1).find((one) => !isBlank(one));
    if (command === undefined || next === undefined) return [];
    return [{ asked: askedIn(line), port: portIn(line), line: at + 1, isSilent: typedIn(next) !== undefined }];
  });
  if (asked.every(({ isSilent }) => isSilent)) return [];
  return asked.flatMap(({ isSilent, asked: { host = "", isPod = false } = {}, port = null, line }) =>
    isSilent && host !== "" ? [{ host, isPod, port, line }] : [],
  );
}

function isBlank(line = ""): boolean {
  return line.trim() === "";
}
