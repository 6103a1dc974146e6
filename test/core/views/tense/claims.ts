/** Finds what a text says in the present tense, without knowing any of the program's sentences. */
import type { Ending } from "./stories.ts";

const servers = String.raw`(S\d(?:(?:, | and |、|-| to )S\d)*)`;

type Holds = (ending: Ending, sids: number[]) => boolean;

function areIn(...states: string[]): Holds {
  return (ending, sids) => ending.servers.every(({ sid, state }) => !sids.includes(sid) || states.includes(state));
}

const leads: Holds = ({ leader }, [sid]) => leader === sid;

/** `$` stands for the servers that the claim is about. */
const claims: readonly (readonly [string, Holds])[] = [
  [
    "$ (?:still |now )?(?:leads|wins|has led|has a quorum|(?:is|stays|becomes) (?:already |and stays )?the leader)",
    leads,
  ],
  ["(?:cannot reach|than|have not joined|has not joined) the leader, $", leads],
  ["$ (?:仍有过半|(?:从一开始就|已经|就)?是 Leader|当选 Leader)", leads],
  ["(?:连不上 Leader|Leader 仍?是) $", leads],
  ["[Tt]here is no leader|没有 Leader|[Cc]lients can(?:not| neither)|客户端无法", ({ leader }) => leader === null],
  ["$ (?:stays?|is|are) LOOKING|$ 仍处于 LOOKING", areIn("LOOKING")],
  ["$ (?:is|are) LEADING|$ 同时处于 LEADING", areIn("LEADING")],
  ["$ is (?:down|not running)|$ (?:不在线|没有运行)", areIn("DOWN")],
  [String.raw`(?:is|are) up \($\)`, areIn("LOOKING", "FOLLOWING", "LEADING")],
];

/** Chinese has no tense, so a sentence about the past or a hypothesis needs one of these words. */
const isNotPresent = /\bwould\b|当时|曾|假如|会(?!。)/;

export function sentencesOf(text: string): string[] {
  return text.split(/\n|(?<=[.?]) (?=[A-Z*])|(?<=[。？])/).map((sentence) => sentence.trim());
}

export function listSids(text: string): number[] {
  return [...text.matchAll(/S(\d)(?:(?:-| to )S(\d))?/g)].flatMap(([, first, last = first]) =>
    Array.from({ length: Number(last) - Number(first) + 1 }, (_, index) => Number(first) + index),
  );
}

export interface Claim {
  readonly sentence: string;
  readonly isTrue: boolean;
}

export function judgeClaims(text: string, ending: Ending): Claim[] {
  const present = sentencesOf(text).filter((sentence) => !isNotPresent.test(sentence));
  return present.flatMap((sentence) =>
    claims.flatMap(([pattern, holds]) =>
      [...sentence.matchAll(new RegExp(pattern.replaceAll("$", servers), "g"))].map(([, ...named]) => {
        return { sentence, isTrue: holds(ending, listSids(named.join(" "))) };
      }),
    ),
  );
}
