/** At the end of `program`, if the user typed it. */
const typedLanguage = / --lang \S+$/;

export function formatShellCommand(words: readonly string[], isWindows = false, program = "zk-elect"): string {
  // A repaired command already has the user's `--lang` among its words.
  const start = words.some((word) => /^--lang(?:=|$)/.test(word)) ? program.replace(typedLanguage, "") : program;
  return [start, ...words.map(isWindows ? windowsQuote : shellQuote)].join(" ");
}

/** How a general example begins: with the program's short name, and the `--lang` of `program`. */
export function programInExamples(program = "zk-elect"): string {
  const [option = ""] = typedLanguage.exec(program) ?? [];
  return `zk-elect${option}`;
}

/** Gives the `--lang` of `program` to a zk-elect command that has none. */
export function keepLanguage(command: string, program: string | undefined): string {
  return command.includes(" --lang ")
    ? command
    : command.replace(/(?<=^|\| )zk-elect(?= )/, programInExamples(program));
}

/** cmd.exe knows only double quotes, and PowerShell reads `1,2` without quotes as a list. */
function windowsQuote(text: string): string {
  if (/^[\w+=:./\\-]+$/.test(text)) return text;
  // The two shells have no common way to escape these characters.
  return /["$`%\p{C}\p{Zl}\p{Zp}]|\\$/u.test(text) ? shellQuote(text) : `"${text}"`;
}

/** For a message that does not know the user's shell. Inside double quotes, bash still expands `!` and `\`. */
export function quoteForAnyShell(text: string): string {
  if (/^[\p{L}_][\p{L}\d_]*$/u.test(text)) return text;
  return /[!\\]/.test(text) ? shellQuote(text) : windowsQuote(text);
}

/** `input` is the scenario, as arguments or as text for standard input. */
export function formatWhatIfCommand(input: readonly string[] | string, changes: string, program = "zk-elect"): string {
  const piped = typeof input === "string";
  const words = piped ? ["-"] : input.map(shellQuote);
  const command = [program, "explain", ...words, `--what-if "${changes}"`].join(" ");
  return piped ? `printf %s ${shellQuote(input)} | ${command}` : command;
}

/** The command that prints the first lines of a file, or of the pipe before it. On Windows, it needs PowerShell. */
export function formatHeadCommand(file: string, count: number, isWindows = false): string {
  if (isPipe(file)) return isWindows ? `... | select -First ${count}` : `... | head -n ${count}`;
  const [name = file] = toInputArgument(file);
  return isWindows ? `Get-Content ${windowsQuote(name)} -First ${count}` : `head -n ${count} ${shellQuote(name)}`;
}

/** Quotes an argument for a POSIX shell. Control characters use the `$'…'` syntax of bash, zsh and ksh. */
export function shellQuote(text: string): string {
  if (/^[\w@%+=:,./-]+$/.test(text)) return text;
  if (!/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/u.test(text)) return `'${text.replaceAll("'", "'\\''")}'`;
  const escaped = text.replace(/[\\'\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, (char) => {
    if (char === "\\" || char === "'") return `\\${char}`;
    const code = char.codePointAt(0) ?? 0;
    return code < 0x80 ? `\\x${code.toString(16).padStart(2, "0")}` : `\\U${code.toString(16).padStart(8, "0")}`;
  });
  return `$'${escaped}'`;
}

/** `-x` becomes `./-x`, so that it does not look like an option. */
export function toInputArgument(name: string | undefined): string[] {
  if (name === undefined) return [];
  return [name.startsWith("-") ? `./${name}` : name];
}

/** Returns whether an input can be read only once: standard input, or a shell's `<(…)`. */
export function isPipe(name: string): boolean {
  return name === "-" || /^\/(dev|proc)\//.test(name);
}
