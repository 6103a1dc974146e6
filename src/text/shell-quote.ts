/** The command that runs a scenario with changes, to copy into a shell. */

/** A command of this program with its arguments, as a shell takes it. */
export function formatShellCommand(words: readonly string[]): string {
  return ["zk-elect", ...words.map(shellQuote)].join(" ");
}

/**
 * @param input the arguments that name the scenario: a file, a built-in name, or flags; or the text of a description,
 * which is then handed over through a pipe
 * @param changes as `--what-if` takes them
 */
export function formatWhatIfCommand(input: readonly string[] | string, changes: string): string {
  const piped = typeof input === "string";
  const words = piped ? ["-"] : input.map(shellQuote);
  const command = ["zk-elect explain", ...words, `--what-if "${changes}"`].join(" ");
  return piped ? `printf %s ${shellQuote(input)} | ${command}` : command;
}

/** An argument as a POSIX shell takes it; control characters in the notation that bash, zsh and ksh share. */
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
