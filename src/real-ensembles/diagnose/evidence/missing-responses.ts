import { parsePromptCommand } from "../../../core/text/detect-shell-prompt.ts";
import { type CommandTarget, commandPort, commandTarget } from "./pasted-text/document.ts";
import { parseShellLoop } from "./pasted-text/for-loops.ts";

export interface MissingResponse extends CommandTarget {
  readonly host: string;
  readonly port: number | null;
  /** Counted from 1. */
  readonly line: number;
}

const fourLetterCommand = /\b(?:ruok|srvr|stat|mntr|conf|cons|dump|envi|isro|wchs)\b.*\b(?:nc|ncat|netcat)\b/;

export function findMissingResponses(lines: readonly string[]): MissingResponse[] {
  const asked = lines.flatMap((line, at) => {
    if (!fourLetterCommand.test(line)) return [];
    const { iterations, outputByIteration } = parseShellLoop(lines, at) ?? {};
    if (iterations && outputByIteration) {
      return outputByIteration.map(({ heading, below }, turn) => ({
        asked: commandTarget(lines[heading] ?? "") ?? commandTarget(iterations[turn]?.commands ?? ""),
        port: commandPort(iterations[turn]?.commands ?? ""),
        line: heading + 1,
        isSilent: below.every((place) => isBlank(lines[place])),
      }));
    }
    const command = iterations ? undefined : parsePromptCommand(line);
    const next = findNextText(lines, at);
    if (command === undefined || next === undefined) return [];
    return [
      {
        asked: commandTarget(line),
        port: commandPort(line),
        line: at + 1,
        isSilent: parsePromptCommand(next) !== undefined,
      },
    ];
  });
  if (asked.every(({ isSilent }) => isSilent)) return [];
  return asked.flatMap(({ isSilent, asked: { host, isPod = false } = {}, port = null, line }) =>
    isSilent && host !== undefined ? [{ host, isPod, port, line }] : [],
  );
}

function findNextText(lines: readonly string[], at: number): string | undefined {
  let next = at + 1;
  while (next < lines.length && isBlank(lines[next])) next++;
  return lines[next];
}

function isBlank(line = ""): boolean {
  return line.trim() === "";
}
