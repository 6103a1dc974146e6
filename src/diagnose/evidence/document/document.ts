/** What a text that was pasted together shows, line by line: of which file, and on which machine. */
import { isHeadingDecoration, parseServerHeading } from "../../../logs/repair/server-headings.ts";
import { commandTarget } from "./command-target.ts";

export interface LineContext {
  /** The machine, "" where nothing says. */
  readonly host: string;
  /** Whether that is the name of a pod. */
  readonly isPod: boolean;
  /** The file, as a command or a heading names it; "" where neither does. */
  readonly path: string;
  /** The line that names it, 0-based. */
  readonly from: number;
}

/** Longer lines are no headings. */
const longest = 160;

const quotes = "['\"`*)]*";
/** `cat /conf/zoo.cfg` by itself or with marks, at a prompt, or run elsewhere (`kubectl exec zk-0 -- cat …`). */
const shows = new RegExp(
  `^(?:[\\s\`*"'(>+]*|.*[#$>%❯➜] ?|.*\\b(?:exec|ssh|run)\\b.* ['"]?)(?:sudo )?(?:cat|more|less|type|head|tail|vim?|nano|Get-Content) (?:-\\S+ (?:\\d+ )?)*['"\`]?([^\\s'"\`*|<>;&]+)${quotes}[:：]?\\s*$`,
);
/** `cat > zoo.cfg <<EOF`, `tee zoo.cfg <<'EOF'`: what stands below is written there. */
const writes = /\b(?:cat|tee)\b(?=.*<< ?-?['"]?\w+).*?(?:>{1,2} ?|tee (?:-a )?)['"]?([^\s'"<>|]+)/;
/** A file that a server reads, in a heading. */
const file =
  /(?<![\w./\\-])(?:[\w.~$@{}:\\/-]*[\\/])?(?:myid|[\w-]+(?:\.[\w-]+)*\.(?:cfg|conf|properties|dynamic(?:\.[\da-f]{1,16})?))(?![\w/\\-]|\.\w)/gi;

/** A fence, as issue trackers have it: what comes behind the second is of no file. */
export const codeFencePattern = /^\s*(?:```|~~~|\{(?:code|noformat)\b|<\/?pre\b)/;

/** At a prompt something else than a file is shown. */
const command = /(?:[^\s#][#$%]|^\s*[$%]) \S/;
/** A setting, which may name files and hosts, too. */
const setting = /[\w\]] ?= ?\S/;

/** Of each line what it is a part of; lines of one file have the same `from`. */
export function buildLineContexts(lines: readonly string[]): LineContext[] {
  let shown: LineContext = { host: "", isPod: false, path: "", from: 0 };
  let isFenced = false;
  return lines.map((line, from) => {
    if (codeFencePattern.test(line)) {
      if (isFenced) shown = { ...shown, path: "", from };
      isFenced = !isFenced;
    } else if (line.length <= longest && !setting.test(line)) {
      const path = pathIn(line);
      const place = hostIn(path === undefined ? line : line.replace(path, ""));
      if (place) shown = { ...shown, ...place };
      if (path !== undefined || command.test(line)) shown = { ...shown, path: path ?? "", from };
    }
    return shown;
  });
}

/** Whether a command shows or writes a file in a line, so that more may stand around it. */
export function showsFile(line: string): boolean {
  return line.length <= longest && (shows.test(line) || writes.test(line));
}

/** The file that a line names, and whose text stands below. */
function pathIn(line: string): string | undefined {
  const told = (shows.exec(line) ?? writes.exec(line))?.[1];
  if (told !== undefined) return told;
  const [name, ...others] = line.match(file) ?? [];
  if (name === undefined || others.length > 0) return undefined;
  const rest = line.replace(name, " ").replace(/==+/g, " ");
  return isHeadingDecoration(rest) || parseServerHeading(rest) !== undefined ? name : undefined;
}

/** The machine that a line names; a number alone is what a myid file has. */
function hostIn(line: string): Pick<LineContext, "host" | "isPod"> | undefined {
  if (/^\W*\d*\W*$/.test(line)) return undefined;
  const asked = commandTarget(line);
  if (asked) return asked;
  const [, pod, host] = /^(pod\/)?(.+)$/.exec(parseServerHeading(line) ?? "") ?? [];
  return host === undefined ? undefined : { host, isPod: pod !== undefined };
}

/** ZooKeeper's own layout, and the frames of exceptions. */
const logged = [" - INFO  [", " - WARN  [", " - DEBUG [", " - TRACE [", "\tat "];
/** A list of members may go on below it, without being a configuration. */
const listed = /\bserver\.\d+=/;

/**
 * The text with an empty line for each that a server logged: these are most of a long one, and what stands beside them is not
 * sought there. The others keep their numbers.
 */
export function blankOutLogLines(text: string): string {
  let rest = "";
  let kept = 0;
  for (let start = 0; start < text.length; ) {
    const next = text.indexOf("\n", start);
    const end = next < 0 ? text.length : next;
    const line = text.slice(start, end);
    if (logged.some((mark) => line.includes(mark)) && !listed.test(line)) {
      rest += text.slice(kept, start);
      kept = end;
    }
    start = end + 1;
  }
  return kept === 0 ? text : rest + text.slice(kept);
}
