import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { sampleEach } from "../../support/tiers.ts";
import { recipes } from "./recipes.ts";

// The README quotes lines of the recordings, so that people can check findings. These tests check the quotations.

const recordings = join(import.meta.dirname, "../../../fixtures/logs");
const readme = readFileSync(join(import.meta.dirname, "README.md"), "utf8");

const named = [...readme.matchAll(/^### ([\w-]+)\n((?:(?!#).*\n)+)/gm)].map(([, folder = "", lines = ""]) => ({
  folder,
  lines: [...lines.matchAll(/`([\w.-]+):(\d+)` `([^`]+)`/g)].map(([, file = "", number = "", text = ""]) => ({
    file,
    number: Number(number),
    text,
  })),
}));

describe.each(named)("$folder", ({ folder, lines }) => {
  sampleEach(lines)("$file:$number has the quoted text", ({ file, number, text }) => {
    expect(readFileSync(join(recordings, folder, file), "utf8").split("\n")[number - 1]).toContain(text);
  });

  test("has cited lines and an observed leader", () => {
    expect(lines).not.toEqual([]);
    expect(readFileSync(join(recordings, folder, ".observed.txt"), "utf8")).toContain("Mode: leader");
  });
});

test("every recipe is in the README, and was recorded", () => {
  const known = Object.keys(recipes);
  expect(named.map(({ folder }) => folder)).toEqual(known);
  expect(readdirSync(recordings)).toEqual(expect.arrayContaining(known));
});
