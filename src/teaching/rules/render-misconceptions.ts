import type { Block } from "../../render/document.ts";
import type { TermId } from "./glossary.ts";
import type { MythMessages } from "./myths.en.ts";
import { allMyths, type MythGroup, type MythId } from "./myths.ts";

export interface MythEntry {
  readonly id: MythId;
  readonly group: MythGroup;
  readonly claim: string;
  readonly truth: string;
  readonly command: string;
}

export function listMyths({ myths }: MythMessages, about?: TermId): MythEntry[] {
  return allMyths
    .filter((myth) => about === undefined || myth.about.includes(about))
    .map(({ id, group, run }) => ({ id, group, ...myths[id], command: `zk-elect ${run}` }));
}

export function renderMyths(entries: readonly MythEntry[], quoted: (claim: string) => string): Block[] {
  return entries.flatMap(({ claim, truth, command }): Block[] => [
    { kind: "subheading", text: quoted(claim), note: command },
    { kind: "line", text: truth },
  ]);
}
