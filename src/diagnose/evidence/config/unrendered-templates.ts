/** Configurations that a program has still to fill in, such as Ansible, Puppet, Helm or envsubst: no server reads them. */
import { splitLines } from "../../../text/lines.ts";
import { looksLikeConfig } from "./zoo-cfg.ts";

/** A place that nothing was filled in at. */
export interface UnrenderedPlaceholder {
  /** 1-based. */
  readonly line: number;
  readonly text: string;
}

/** Jinja and Go, with their loops; ERB; and the shell's, which ZooKeeper takes for a host. */
const place = /\{\{.*?\}\}|\{%.*?%\}|<%.*?%>|^\s*server\.[^#]*?(\$\{\w+\})/;

/** The first of them in a zoo.cfg; undefined where that is none, or has none. */
export function findUnrenderedPlaceholder(text: string): UnrenderedPlaceholder | undefined {
  if (!looksLikeConfig(text)) return undefined;
  const lines = splitLines(text);
  const at = lines.findIndex((line) => !/^\s*[#!]/.test(line) && place.test(line));
  const [whole, variable] = place.exec(lines[at] ?? "") ?? [];
  return whole === undefined ? undefined : { line: at + 1, text: variable ?? whole };
}
