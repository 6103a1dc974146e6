/** What was typed at a prompt, where a terminal was copied. */

/** `[root@zk1 bin]# ls`, `ops@zk1:~$ ls`, `zk1 $ ls`, `$ ls` */
const prompt = /^(?:\[?[\w.-]+@[\w.-]+[^#$]{0,80}|[\w.~/-]{1,60} ?(?=\$ ))?[#$](?: |(?=\S)|$)(.*)$/;

/** The command in a line, "" at a prompt where nothing is typed; undefined where there is no prompt. */
export function parsePromptCommand(line: string): string | undefined {
  return prompt.exec(line)?.[1]?.trim();
}

/** Commands that somebody looks at files with: what they may not read says nothing of a server. */
const looks = /^(?:sudo )?(cat|cd|du|find|grep|head|less|ls|more|tail)\b/;

/** Whether a line is what the shell answers to somebody who looked at a file. */
export function isShellErrorReply(before: string | undefined, line: string): boolean {
  const [, command] = looks.exec(parsePromptCommand(before ?? "") ?? "") ?? [];
  return command !== undefined && new RegExp(`^(?:-?\\w*sh: )?${command}: `).test(line);
}
