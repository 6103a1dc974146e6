/** Splits a path into its folders and the words of its name, without `.log` or `.out` and what follows. */
export function splitFileName(file: string): string[] {
  const folders = file.split(/[/\\]/);
  const name = folders.pop() ?? "";
  return [...folders, ...name.replace(/\.(?:log|out)\b.*$/, "").split(/[-_.]+/)];
}

const date = /\d{4}[-_.]?\d\d[-_.]?\d\d(?:[-_.T]?\d\d){0,3}/g;
/** A number after such a word, as in "part2", usually counts the files of one log. */
const rotationWord = /^(?:log|out|part|old|bak|copy|day|run|restart)?$/i;

/** "prod1-zk1" and "prod2-zk1" do, but "zk1-part1" and "zk1-part2" do not. */
export function namesSuggestDifferentEnsembles(one: string, other: string, sid: number): boolean {
  const [here, there] = [one, other].map((file) => splitFileName(file.replace(date, ""))) as [string[], string[]];
  return here.some((part, at) => {
    const counterpart = there[at];
    if (counterpart === undefined || part === counterpart) return false;
    const word = part.replace(/\d+$/, "");
    if (word !== counterpart.replace(/\d+$/, "") || word === part || word === counterpart) return false;
    return !rotationWord.test(word) || here.slice(at + 1).some((later) => later.endsWith(String(sid)));
  });
}

/** The index of the group whose paths share the longest prefix with `file`. Undefined on a tie. */
export function findClosestGroup(file: string, groups: readonly (readonly string[])[]): number | undefined {
  const scores = groups.map((files) =>
    Math.max(...files.map((other) => commonPrefixLength(splitFileName(file), splitFileName(other)))),
  );
  const bestScore = Math.max(...scores);
  return scores.filter((each) => each === bestScore).length === 1 ? scores.indexOf(bestScore) : undefined;
}

export function commonPrefixLength(one: readonly string[], other: readonly string[]): number {
  const firstDifference = one.findIndex((part, at) => part !== other[at]);
  return firstDifference < 0 ? one.length : firstDifference;
}

/** The arguments that select each group alone: a folder, or else a wildcard pattern, or else the files. */
export function groupsToArguments(groups: readonly (readonly string[])[]): string[][] {
  return groups.map((files, at) => {
    const others = groups.flatMap((group, other) => (other === at ? [] : group));
    const [first = ""] = files;
    const common = first.slice(
      0,
      commonLength(files, (file, length) => file.startsWith(first.slice(0, length))),
    );
    const folder = common.slice(0, Math.max(0, common.lastIndexOf("/")));
    if (folder !== "" && others.every((file) => !file.startsWith(`${folder}/`))) return [folder];
    // A pattern cannot match a backslash in a file's name, because it reads the backslash as a slash.
    const pattern =
      files.length > 1 && !first.includes("\\") ? patternOf(files.map((file) => file.split("/"))) : undefined;
    return pattern === undefined || others.some((file) => matchesPattern(file, pattern))
      ? [...files]
      : [pattern.join("/")];
  });
}

/** `zk1.log` and `zk2.log` give `zk*.log`. Undefined if the paths have different depths. */
function patternOf([first = [], ...others]: readonly (readonly string[])[]): string[] | undefined {
  if (others.some((other) => other.length !== first.length)) return undefined;
  return first.map((part, at) => {
    const all = [part, ...others.map((other) => other[at] ?? "")];
    if (all.every((one) => one === part)) return part;
    const begin = commonLength(all, (one, length) => one.startsWith(part.slice(0, length)));
    const rest = all.map((one) => one.slice(begin));
    const end = commonLength(rest, (one, length) => one.endsWith(part.slice(-length)));
    return `${part.slice(0, begin)}*${part.slice(part.length - end)}`;
  });
}

function matchesPattern(file: string, pattern: readonly string[]): boolean {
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

function commonLength(texts: readonly string[], matchesUpTo: (text: string, length: number) => boolean): number {
  const shortest = Math.min(...texts.map((text) => text.length));
  let length = 0;
  while (length < shortest && texts.every((text) => matchesUpTo(text, length + 1))) length++;
  return length;
}
