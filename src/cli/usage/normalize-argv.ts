/** Arguments as they are typed, in the form in which the commands take them. */
import type { Command } from "commander";
import type { Io } from "../../app/files/io.ts";

/** Two dashes as editors and chats write them. */
const otherDashes = /^(?:[\u2013\u2014\uff0d]{1,2}|\u2014-|-\u2014)(?=[a-z])/;

const quietWords: readonly string[] = ["-q", "--quiet"];
const helpWords: readonly string[] = ["-h", "--help"];

/** `--color never` as one word, as options that may stand alone have their values. */
function joinedColours(words: readonly string[]): readonly string[] {
  const isWhen = (at: number) =>
    /^--colou?r$/.test(words[at - 1] ?? "") && /^(?:always|never|auto)$/.test(words[at] ?? "");
  return words.flatMap((word, at) => (isWhen(at) ? [] : isWhen(at + 1) ? `${word}=${words[at + 1]}` : word));
}

/** What git and grep take for colours and the pager, as the environment says it, or as the option that there is. */
function asElsewhere(word: string): { readonly words: readonly string[]; readonly env?: Io["env"] } {
  if (word === "--no-pager") return { words: [], env: { ZK_ELECT_PAGER: "" } };
  const [, no, when = "always"] = /^--(no-)?colou?r(?:=(always|never|auto))?$/.exec(word) ?? [];
  if (!/^--(?:no-)?colou?r(?:=|$)/.test(word) || !/^(?:always|never|auto)$/.test(when)) return { words: [word] };
  if (no !== undefined || when === "never") return { words: ["--no-color"] };
  return when === "always" ? { words: [], env: { FORCE_COLOR: "1" } } : { words: [] };
}

/** How many words an option takes that may stand before the command; 0 for any other word. */
function lengthOfGlobal(word: string): number {
  if (word === "--lang") return 2;
  return word.startsWith("--lang=") || word === "--no-color" || word === "--ascii" ? 1 : 0;
}

/**
 * The command first: what means the same everywhere may stand before it, `zk-elect --lang zh-CN simulate`. The language alone
 * asks for the help.
 *
 * @returns `isQuiet`: no notes are wanted, wherever that is said; `env`: what words say that the environment can say, too
 */
export function moveCommandFirst(typed: readonly string[]): {
  readonly argv: readonly string[];
  readonly isQuiet: boolean;
  readonly env: Io["env"];
} {
  const words = joinedColours(typed);
  const end = words.includes("--") ? words.indexOf("--") : words.length;
  const spoken = words.filter((word, at) => at > end || !quietWords.includes(word));
  const last = spoken.includes("--") ? spoken.indexOf("--") : spoken.length;
  const read = spoken.map((word, at) => (at < last ? asElsewhere(word.replace(otherDashes, "--")) : { words: [word] }));
  const argv = read.flatMap(({ words }) => words);
  const env: Io["env"] = Object.assign({}, ...read.map((one) => one.env));
  const isQuiet = spoken.length < words.length;
  const [help = "", asked = "-", ...others] = argv;
  if (helpWords.includes(help) && !asked.startsWith("-")) return { argv: [asked, help, ...others], isQuiet, env };
  let length = 0;
  for (let next = -1; next !== 0 && length < argv.length; length += next) next = lengthOfGlobal(argv[length] ?? "");
  if (length === 0 || length > argv.length) return { argv, isQuiet, env };
  const [command = "help", ...rest] = argv.slice(length);
  return { argv: [command, ...argv.slice(0, length), ...rest], isQuiet, env };
}

/** Options of one meaning that commands call by one name or the other. */
const synonyms: readonly (readonly string[])[] = [
  ["--round", "--rounds"],
  ["--protocol", "--protocols"],
];

/** What a command that prints no picture has no use for, and does all the same. */
const harmless: readonly string[] = ["--ascii", "--no-color"];

/** Ways to ask for the version that other programs have. */
const versionWords: readonly string[] = ["-v", "version"];

/** The arguments with the names that the command itself has for its options. */
export function resolveOptionAliases(argv: readonly string[], { commands }: Command): readonly string[] {
  const [first = ""] = argv;
  if (argv.length === 1 && versionWords.includes(first)) return ["--version"];
  if (first.startsWith("-")) return argv;
  const options = commands.find((command) => command.name() === first)?.options;
  // Commander would answer an unknown command that asks for help with the help of the program.
  if (!options) return argv.filter((word) => word !== "--help" && word !== "-h");
  const isOwn = (name: string) => options.some(({ long }) => long === name);
  const formats = options.find(({ long }) => long === "--format")?.argChoices ?? [];
  const end = argv.includes("--") ? argv.indexOf("--") : argv.length;
  return argv.flatMap((word, at) => {
    const [name = "", ...value] = at < end ? word.split("=") : [];
    if (isOwn(name)) return word;
    // As kubectl has it: `-o=json`.
    if (/^-[a-z]$/i.test(name) && value.length > 0) return [name, value.join("=")];
    if (value.length === 0 && name.startsWith("--") && formats.includes(name.slice(2)))
      return ["--format", name.slice(2)];
    // With one dash, as Java has its options.
    if (/^-[a-z]{2}/.test(name) && isOwn(`-${name}`)) return `-${word}`;
    const other = synonyms.find((names) => names.includes(name))?.find(isOwn);
    if (other !== undefined) return [other, ...value].join("=");
    return harmless.includes(word) && at < end ? [] : word;
  });
}
