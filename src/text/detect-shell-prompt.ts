/**
 * Recognizes shell prompts in text copied from a terminal. The functions here are not interchangeable, because each
 * accepts different prompts. For example, only `containsTypedCommand` accepts zsh's `%`.
 */

/**
 * Matches a shell prompt and captures the command after it: `[root@zk1 bin]# ls`, `ops@zk1:~$ ls`, `zk1 $ ls`, `$ ls`.
 */
const prompt = /^(?:\[?[\w.-]+@[\w.-]+[^#$]{0,80}|[\w.~/-]{1,60} ?(?=\$ ))?[#$](?: |(?=\S)|$)(.*)$/;

/** Returns the command in a line: "" if nothing follows the prompt, and undefined if there is no prompt. */
export function parsePromptCommand(line: string): string | undefined {
  return prompt.exec(line)?.[1]?.trim();
}

/** Returns the host in a prompt such as `[root@zk1 bin]#` or `ops@zk1:~$`. */
export function parsePromptHost(line: string): string | undefined {
  return /^\[?[\w.-]+@([\w.-]+)(?=[\s:~\]])/.exec(line)?.[1];
}

/** Returns true if any line starts with a shell prompt that shows the user, host and folder, such as `ops@zk1:~$`. */
export function containsFullPrompt(text: string): boolean {
  return /^(?:\[[\w.-]+@[\w.-]+[ :][^\]]*\]|[\w.-]+@[\w.-]+:\S*) ?[#$] /m.test(text);
}

/**
 * Returns true if a line seems to show a typed command: it has a prompt character (`$`, `#` or `%`), then a space and
 * more text.
 */
export function containsTypedCommand(line: string): boolean {
  return /(?:[^\s#][#$%]|^\s*[$%]) \S/.test(line);
}

/**
 * Matches commands such as `cat` and `ls` that a user types to inspect files. An error from one of them, such as
 * "Permission denied", is not an error of the server.
 */
const fileCommand = /^(?:sudo )?(cat|cd|du|find|grep|head|less|ls|more|tail)\b/;

/**
 * Returns true if `line` is an error from a command such as `cat`, which the user typed on the previous line
 * (`previousLine`).
 */
export function isShellErrorReply(previousLine: string | undefined, line: string): boolean {
  const [, command] = fileCommand.exec(parsePromptCommand(previousLine ?? "") ?? "") ?? [];
  return command !== undefined && new RegExp(`^(?:-?\\w*sh: )?${command}: `).test(line);
}
