/** Which of several ensembles a file is of, by names alone; and what to call them. */

/** Folders, and the words of a name without what is added when logs are rolled or packed. */
export function splitFileName(file: string): string[] {
  const folders = file.split(/[/\\]/);
  const name = folders.pop() ?? "";
  return [...folders, ...name.replace(/\.(?:log|out)\b.*$/, "").split(/[-_.]+/)];
}

/** A day, with or without the time, as rolled logs have it in their names. */
const date = /\d{4}[-_.]?\d\d[-_.]?\d\d(?:[-_.T]?\d\d){0,3}/g;
/** Before numbers of pieces, and not of ensembles. */
const pieceWord = /^(?:log|out|part|old|bak|copy|day|run|restart)?$/i;

/**
 * Whether the names of two logs of one server differ in the number of its ensemble: one that belongs to a word ("prod1-zk1",
 * "prod2-zk1"), or stands before the server's own ("zk-1-3", "zk-2-3"). A number behind that is of a piece of a log.
 */
export function differInEnsemble(one: string, other: string, sid: number): boolean {
  const [here, there] = [one, other].map((file) => splitFileName(file.replace(date, ""))) as [string[], string[]];
  return here.some((part, at) => {
    const rival = there[at];
    if (rival === undefined || part === rival) return false;
    const word = part.replace(/\d+$/, "");
    if (word !== rival.replace(/\d+$/, "") || word === part || word === rival) return false;
    return !pieceWord.test(word) || here.slice(at + 1).some((later) => later.endsWith(String(sid)));
  });
}

/**
 * The group of files with which a name has the longest beginning in common, by its place; undefined where several are as
 * near.
 */
export function findClosestGroup(file: string, groups: readonly (readonly string[])[]): number | undefined {
  const near = groups.map((files) =>
    Math.max(...files.map((other) => commonOf(splitFileName(file), splitFileName(other)))),
  );
  const most = Math.max(...near);
  return near.filter((each) => each === most).length === 1 ? near.indexOf(most) : undefined;
}

function commonOf(one: readonly string[], other: readonly string[]): number {
  const apart = one.findIndex((part, at) => part !== other[at]);
  return apart < 0 ? one.length : apart;
}

/** Each group as arguments of a command line: its folder, a pattern that fits it alone, or all of its files. */
export function groupsToArguments(groups: readonly (readonly string[])[]): string[][] {
  return groups.map((files, at) => {
    const others = groups.flatMap((group, other) => (other === at ? [] : group));
    const [first = ""] = files;
    const common = first.slice(
      0,
      lengthInAll(files, (file, length) => file.startsWith(first.slice(0, length))),
    );
    const folder = common.slice(0, Math.max(0, common.lastIndexOf("/")));
    if (folder !== "" && others.every((file) => !file.startsWith(`${folder}/`))) return [folder];
    const pattern = files.length > 1 ? patternOf(files.map((file) => file.split("/"))) : undefined;
    return pattern === undefined || others.some((file) => fits(file, pattern)) ? [...files] : [pattern.join("/")];
  });
}

/** What paths have in common, folder by folder, with `*` for the rest; undefined where they are not of one depth. */
function patternOf([first = [], ...others]: readonly (readonly string[])[]): string[] | undefined {
  if (others.some((other) => other.length !== first.length)) return undefined;
  return first.map((part, at) => {
    const all = [part, ...others.map((other) => other[at] ?? "")];
    if (all.every((one) => one === part)) return part;
    const begin = lengthInAll(all, (one, length) => one.startsWith(part.slice(0, length)));
    const rest = all.map((one) => one.slice(begin));
    const end = lengthInAll(rest, (one, length) => one.endsWith(part.slice(-length)));
    return `${part.slice(0, begin)}*${part.slice(part.length - end)}`;
  });
}

function fits(file: string, pattern: readonly string[]): boolean {
  const parts = file.split("/");
  return (
    parts.length === pattern.length &&
    pattern.every((one, at) => {
      const [begin = "", end] = one.split("*");
      const part = parts[at] ?? "";
      return end === undefined ? part === one : part.startsWith(begin) && part.endsWith(end);
    })
  );
}

/** The greatest length for which it holds of all texts. */
function lengthInAll(texts: readonly string[], holds: (text: string, length: number) => boolean): number {
  const shortest = Math.min(...texts.map((text) => text.length));
  let length = 0;
  while (length < shortest && texts.every((text) => holds(text, length + 1))) length++;
  return length;
}
