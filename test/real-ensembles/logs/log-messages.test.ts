import { expect, test } from "vitest";
import { languages } from "../../../src/core/messages/languages.ts";
import type { LogMessages } from "../../../src/real-ensembles/logs/messages.en.ts";
import { logMessagesOf } from "../../../src/real-ensembles/logs/translations.ts";

const vote = { kind: "vote", vote: "(2, 0x8, e1)", election: 1 } as const;
const decide = { kind: "decide", state: "LEADING", leader: 2 } as const;
const kinds = [
  "half-line",
  "long-line",
  "not-utf8",
  "clock-backwards",
  "no-server",
  "assumed-server",
  "same-server",
  "unknown-notification",
  "nothing",
  "broken-archive",
  "older-config",
] as const;

/** Returns the messages about logs, formatted with sample arguments. */
function formatSampleMessages(messages: LogMessages): string[] {
  return [
    ...kinds.map((kind) => messages.warning({ kind, args: [3, "zookeeper-2.log"] })),
    messages.skew(2, -3500, 1),
    messages.skew(2, 3500, 1),
    messages.inferred([1, 2]),
    messages.configured("zoo.cfg"),
    messages.differ("logs"),
    messages.noElection,
    messages.diverged(1),
    messages.diverged(2),
    messages.picked(1, 5),
    messages.reading(312),
    messages.elected(3, [1, 3]),
    messages.joined([1], 3),
    messages.joined([1, 2], 3),
    messages.none,
    messages.goesOn,
    messages.why([1, 2], "started"),
    messages.agrees(1, 18, 6, 3),
    messages.disagrees(2),
    messages.divergence(4, vote, decide),
    messages.divergence(4, decide, { kind: "none" }),
    messages.divergence(4, { kind: "none" }, vote),
  ];
}

test.each(languages)("the log messages in %s are complete sentences", (language) => {
  for (const text of formatSampleMessages(logMessagesOf(language))) {
    expect(text).not.toMatch(/undefined|NaN|\[object|null| {2}/);
    if (!language.startsWith("zh")) continue;
    expect(text).toMatch(/\p{Script=Han}|started/u);
    expect(text).not.toMatch(/\p{Script=Han}[,;:!?()]|[，；：、。（）] /u);
  }
});
