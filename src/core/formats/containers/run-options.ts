/** Splits the words of `docker run` as Docker's and Podman's option parser does. */

import type { Word } from "../shell-syntax.ts";

export interface RunOption {
  /** A short option stands alone, also if it was written as in `-dit` or `-p2181:2181`. */
  readonly name: string;
  readonly value: string;
  readonly line: number;
}

/** From `docker run --help` of Docker 28.2. Every other option takes a value, even `-h`. */
const dockerSwitches = [
  "-d",
  "-i",
  "-P",
  "-q",
  "-t",
  "--detach",
  "--disable-content-trust",
  "--help",
  "--init",
  "--interactive",
  "--no-healthcheck",
  "--oom-kill-disable",
  "--privileged",
  "--publish-all",
  "--quiet",
  "--read-only",
  "--rm",
  "--sig-proxy",
  "--tty",
  "--use-api-socket",
];

/** From cmd/podman of containers/podman. */
const podmanSwitches = [
  "--env-host",
  "--http-proxy",
  "--no-hostname",
  "--no-hosts",
  "--passwd",
  "--read-only-tmpfs",
  "--replace",
  "--rmi",
  "--rootfs",
  "--tls-verify",
  "--unsetenv-all",
];

const switches: ReadonlySet<string> = new Set([...dockerSwitches, ...podmanSwitches]);

/** Returns the options after `run`, and the rest: the image and its command. */
export function splitRunOptions(words: readonly Word[]): { options: RunOption[]; rest: Word[] } {
  const options: RunOption[] = [];
  const rest = words.slice(words.findIndex(({ text }) => text === "run") + 1);
  while (rest[0]?.text.startsWith("-")) {
    const { text, line } = rest.shift() as Word;
    if (text === "--") break;
    for (const { name, attached } of splitWord(text)) {
      const value = attached ?? (switches.has(name) ? "" : rest.shift()?.text);
      options.push({ name, value: value ?? "", line });
    }
  }
  return { options, rest };
}

/** `-dp2181:2181` is `-d`, and `-p` with its value. */
function splitWord(word: string): { name: string; attached: string | undefined }[] {
  const [, longName, longValue] = /^(--[^=]+)(?:=(.*))?$/s.exec(word) ?? [];
  if (longName !== undefined) return [{ name: longName, attached: longValue }];

  const options = [];
  for (let index = 1; index < word.length; index++) {
    const name = `-${word[index]}`;
    const remainder = word.slice(index + 1);
    const hasValue = remainder.startsWith("=") || (remainder !== "" && !switches.has(name));
    options.push({ name, attached: hasValue ? remainder.replace(/^=/, "") : undefined });
    if (hasValue) break;
  }
  return options;
}
