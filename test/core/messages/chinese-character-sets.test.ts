import { expect } from "vitest";
import { sampleEach } from "../../support/tiers.ts";
import { chineseTexts } from "./chinese-messages.ts";

// A character from the wrong script is easy to overlook. This test defines simplified Chinese as the characters in GB
// 2312, and traditional Chinese as those in Big5.

const scripts = [
  ["zh-CN", "gbk", [0xb0, 0xf7]],
  ["zh-TW", "big5", [0xa4, 0xf9]],
] as const;

sampleEach(scripts)("the messages in %s use only that script's characters", (language, encoding, [first, last]) => {
  const known = charactersOf(encoding, first, last);
  expect(chineseTexts.length).toBeGreaterThan(1);
  for (const { file, [language]: text } of chineseTexts) {
    const used = text.match(/\p{Script=Han}/gu) ?? [];
    expect(used.length, file).toBeGreaterThan(0);
    expect(
      [...new Set(used)].filter((character) => !known.has(character)),
      file,
    ).toEqual([]);
  }
});

/** Returns the two-byte characters whose lead byte is from `first` to `last`. For GBK, it covers only GB 2312. */
function charactersOf(encoding: string, first: number, last: number): Set<string> {
  const decoder = new TextDecoder(encoding);
  const characters = new Set<string>();
  for (let lead = first; lead <= last; lead++) {
    for (let trail = encoding === "big5" ? 0x40 : 0xa1; trail <= 0xfe; trail++) {
      characters.add(decoder.decode(new Uint8Array([lead, trail])));
    }
  }
  return characters;
}
