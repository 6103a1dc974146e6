import { expect, test } from "vitest";
import { splitIntoCaptions } from "../../../src/core/render/animation.ts";

const words = (count: number, punctuation: string) => `${Array(count).fill("word").join(" ")}${punctuation}`;

test("a note of 25 words is one caption, and a longer one is split between sentences", () => {
  const short = `${words(12, ".")} ${words(13, ".")}`;
  expect(splitIntoCaptions(short)).toEqual([short]);
  const [one, two, three] = [words(12, "."), words(12, "."), words(5, ".")] as const;
  expect(splitIntoCaptions(`${one} ${two} ${three}`)).toEqual([`${one} ${two}`, three]);
  expect(splitIntoCaptions(`${words(20, ":")} ${words(20, ".")}`)).toEqual([words(20, ":"), words(20, ".")]);
});

test("the length of a Chinese caption is counted in characters", () => {
  const [one, two] = [`${"字".repeat(30)}。`, `${"字".repeat(11)}。`] as const;
  expect(splitIntoCaptions(one + two)).toEqual([one, two]);
  expect(splitIntoCaptions(`S1 3.8.4 ${two}${two}`)).toHaveLength(1);
});
