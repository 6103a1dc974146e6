/** These functions accept different prompts. For example, only `containsTypedCommand` accepts zsh's `%`. */

/** Captures the command in `[root@zk1 bin]# ls`, `ops@zk1:~$ ls`, `zk1 $ ls` and `$ ls`. */
const prompt = /^(?:\[?[\w.-]+@[\w.-]+[^#$]{0,80}|[\w.~/-]{1,60} ?(?=\$ ))?[#$](?: |(?=\S)|$)(.*)$/;

/** Returns "" if nothing follows the prompt, and undefined if there is no prompt. */
export function parsePromptCommand(line: string): string | undefined {
  return prompt.exec(line)?.[1]?.trim();
}

export function parsePromptHost(line: string): string | undefined {
  return /^\[?[\w.-]+@([\w.-]+)(?=[\s:~\]])/.exec(line)?.[1];
}

/** A full prompt shows the user, host and folder, such as `ops@zk1:~$`. */
export function containsFullPrompt(text: string): boolean {
  return /^(?:\[[\w.-]+@[\w.-]+[ :][^\]]*\]|[\w.-]+@[\w.-]+:\S*) ?[#$] /m.test(text);
}

export function containsTypedCommand(line: string): boolean {
  return /(?:[^\s#][#$%]|^\s*[$%]) \S/.test(line);
}

/** An error from one of these, such as "Permission denied", is not an error of the server. */
const fileCommand = /^(?:sudo )?(cat|cd|du|find|grep|head|less|ls|more|tail)\b/;

export function isShellErrorReply(previousLine: string | undefined, line: string): boolean {
  const typed = previousLine && parsePromptCommand(previousLine);
  if (!typed) return false;
  const command = fileCommand.exec(typed)?.[1];
  return command !== undefined && new RegExp(`^(?:-?\\w*sh: )?${command}: `).test(line);
}
