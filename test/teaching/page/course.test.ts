import { beforeAll, expect, test } from "vitest";
import { engine } from "../../../src/teaching/html-export/html-page-assets.ts";
import type { PageData } from "../../../src/teaching/html-export/page-data.ts";
import { createPlayground } from "../../../src/wiring/teaching.ts";
import { readPageData } from "./page-data.ts";

let data: PageData;
beforeAll(async () => {
  data = readPageData(await createPlayground("en"));
}, 60_000);

const lessonsIn = (language: string) => data.lessons?.flatMap((translations) => translations[language] ?? []) ?? [];

test.each(["en", "zh-CN", "zh-TW"])("the right answers have their released letters in %s", (language) => {
  const letters = lessonsIn(language).map(({ questions }) =>
    questions.map(({ choices }) => "abc"[choices.findIndex(({ isRight }) => isRight)]).join(""),
  );
  expect(letters.join(" ")).toBe("cb ab aab ba acb ca ab bc ab ca baa bab ba ab ba ba");
});

test("only the reason for a wrong answer names the mistake", () => {
  const [wrong, right] = lessonsIn("en")[1]?.questions[1]?.choices ?? [];
  expect(right?.reason).toBe("S1 (zxid 123) beats S3 (zxid 122), because zxid 123 > 122.");
  expect(wrong?.reason).toContain(`${right?.reason} You chose the higher id.`);
});

test("only the election that a browser cannot simulate is embedded", () => {
  const embedded = lessonsIn("en").filter(({ animation }) => animation);
  expect(embedded.map(({ shows }) => shows)).toEqual(["raft-leader-fails"]);
});

test.each(["en", "zh-CN"])("no lesson mentions the terminal's mark of a changed vote in %s", (language) => {
  const texts = lessonsIn(language).flatMap(({ lines, figure }) => [...lines, ...figure.legend]);
  expect(texts).not.toEqual([]);
  expect(texts.filter((text) => text.includes("*"))).toEqual([]);
});

test("the lesson on adding servers says what is lost, and explains a vote of its table", () => {
  const figure = lessonsIn("en")[15]?.figure;
  const legend = figure?.legend.join(" ");
  expect(legend).toContain("S2 and S3 both commit writes, and a confirmed write is lost");
  const cells = figure?.table.rows.flatMap((row) => row.cells.map(({ text }) => text));
  expect(cells).toContain(legend?.match(/\(.*?\)/)?.[0]);
});

test("the simulator of a page does not carry the error messages of the command line", () => {
  expect(engine.includes("zkElectEngine")).toBe(true);
  expect(engine.includes("goesNotWith:")).toBe(false);
});
