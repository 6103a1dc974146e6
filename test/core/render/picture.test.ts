import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { run as simulated } from "../../../src/library/simulate.ts";
import { run } from "../../cli/fake-io.ts";
import { sample, sampleEach } from "../../support/tiers.ts";
import { oneListScenarios } from "../scenario/zookeeper-scenarios.ts";

const names = oneListScenarios.map(({ name }) => name);

interface Element {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  text: string;
}

/** Returns the elements of an SVG document. Throws if the document is not well-formed. */
function parseSvg(svg: string): Element[] {
  const elements: Element[] = [];
  const open: Element[] = [];
  for (const [, end, name = "", written = "", closed, text] of svg.matchAll(
    /<(\/?)([\w:]+)((?: [\w:-]+="[^"<]*")*)(\/?)>|([^<]+)/g,
  )) {
    if (text !== undefined) {
      if (/&(?!#\d+;)/.test(text)) throw new Error(`not escaped: ${text}`);
      const last = open.at(-1);
      if (last) last.text += text.replace(/&#(\d+);/g, (_, code) => String.fromCodePoint(Number(code)));
    } else if (end) {
      if (open.pop()?.name !== name) throw new Error(`</${name}> ends nothing`);
    } else {
      const attributes = Object.fromEntries(
        [...written.matchAll(/ ([\w:-]+)="([^"]*)"/g)].map(([, key, value]) => [key, value]),
      );
      const element = { name, attributes, text: "" };
      elements.push(element);
      if (!closed) open.push(element);
    }
  }
  if (open.length > 0) throw new Error(`<${open.at(-1)?.name}> has no end`);
  return elements;
}

async function renderSlide(args: readonly string[], files: Record<string, string> = {}): Promise<Element[]> {
  const { code, out, err } = await run(["simulate", ...args, "--format", "svg"], { files });
  expect(err).toBe("");
  expect(code).toBeLessThan(2);
  return parseSvg(out);
}

describe.each(["en", "zh-CN"])("a slide in %s", (language) => {
  test.each(sample(names, 1))("of %s stays within its borders, and shows the leader", async (name) => {
    const elements = await renderSlide([name, "--lang", language]);
    const [svg] = elements;
    const [width, height] = [Number(svg?.attributes["width"]), Number(svg?.attributes["height"])];
    expect([width, height]).toEqual([1280, 720]);
    for (const { attributes } of elements.filter((element) => element.name === "text")) {
      expect(Number(attributes["x"])).toBeLessThan(width);
      expect(Number(attributes["y"])).toBeLessThan(height);
      expect(Number(attributes["font-size"])).toBeGreaterThan(8);
    }
    expect(elements.filter(({ text }) => text.endsWith("…"))).toEqual([]);
    const { leader } = (await simulated(name)).result;
    const filled = elements.filter(
      ({ name: kind, attributes }) => kind === "rect" && attributes["rx"] === "3" && attributes["fill"] === "#0B4F8A",
    );
    if (leader !== null) expect(filled.length).toBeGreaterThan(0);
  });
});

describe.each(["en", "zh-CN"])("a slide with rows of zxids in %s", (language) => {
  sampleEach([
    ["--servers 5 --start 1,2,3,4,5 --fail 3", 6],
    ["--servers 3 --leader 3 --write 2 --fail 3 --fail 1 --restart 3", 4],
    ["--servers 5 --leader 5 --write 3 --fail 5 --wipe 5 --restart 5 --fail 4", 5],
    ["--servers 5 --leader 3 --partition 1,2,3/4,5 --write 2 --heal", 3],
  ])("keeps its size and all steps of %s", async (flags, steps) => {
    const elements = await renderSlide([...flags.split(" "), "--lang", language]);
    const texts = elements.filter(({ name }) => name === "text").map(({ text }) => text);
    expect(elements[0]?.attributes["height"]).toBe("720");
    expect(texts.filter((text) => /^\d\. /.test(text))).toHaveLength(steps);
    expect(texts).toContain("zxid");
    expect(texts.filter((text) => text.endsWith("…"))).toEqual([]);
  });
});

test("a Chinese count breaks between its candidates", async () => {
  const servers = [3, 1, 1].map((weight, at) => ({ sid: at + 1, group: 1, weight }));
  const files = { "t.json": JSON.stringify({ servers, leader: 3, steps: [{ fail: [3] }] }) };
  const elements = await renderSlide(["t.json", "--lang", "zh-CN"], files);
  expect(elements.map(({ text }) => text)).toContain("S1：3 过半，");
});

test("a long legend is not cut off", async () => {
  const zxids = Array.from({ length: 7 }, (_, at) => `0x${at + 11}00000${at + 1}ab`);
  const elements = await renderSlide(["--zxid", zxids.join(), "--start", "1+2+3+4,5+6+7", "--fail", "4"]);
  const drawn = elements.flatMap(({ name, text }) => (name === "text" ? text : [])).join(" ");
  for (const zxid of zxids) expect(drawn).toContain(zxid);
  expect(drawn).not.toContain("…");
});

test("a row of zxids does not interrupt a cut link", async () => {
  const countCrosses = async (writes: object[]) => {
    const steps = [{ cut: [{ between: [1, 2] }] }, ...writes, { pause: [4] }];
    const elements = await renderSlide(["t.json"], { "t.json": JSON.stringify({ servers: 5, leader: 3, steps }) });
    return elements.filter(({ attributes }) => attributes["stroke-dasharray"] === "5 4").length;
  };
  expect(await countCrosses([{ write: 1 }])).toBe(await countCrosses([]));
});

test("many servers with identical cells share a lane", async () => {
  const elements = await renderSlide(["--servers", "40", "--quiet"]);
  const texts = elements.filter(({ name }) => name === "text").map(({ text }) => text);
  expect(texts).toContain("S1-S39");
  expect(texts).toContain("40 of 40 votes");
});

test("five servers that start in any order fit a slide", async () => {
  const [svg] = await renderSlide(["--servers", "5", "--start", "5,3,1,2,4"]);
  expect(svg?.attributes["height"]).toBe("720");
});

test.each([
  ["takes two lines", 12],
  ["is truncated, and still names the leader", 60],
])("a long title %s", async (_, words) => {
  const title = Array(words).fill("Friday evening").join(" ");
  const file = JSON.stringify({ title, servers: 3 });
  const [first, second] = (await renderSlide(["t.json"], { "t.json": file })).filter(({ name }) => name === "text");
  expect(first?.text).toMatch(/^Friday evening/);
  expect(second?.text).toMatch(/S3 becomes the leader$/);
  expect(second?.attributes["font-weight"]).toBe("800");
});

test("a truncated title keeps the whole result, although a zxid in it has a colon", async () => {
  const title = Array(60).fill("Friday evening").join(" ");
  const file = readFileSync("fixtures/scenarios/grow-badly.yaml", "utf8").replace(
    /^title:\n( .*\n)+/m,
    `title: ${title}\n`,
  );
  const [, second] = (await renderSlide(["t.yaml"], { "t.yaml": file })).filter(({ name }) => name === "text");
  expect(second?.text).toMatch(/^S2 and S3 both commit writes/);
});

test("markup in a title is escaped", async () => {
  const title = "</text><script>alert(1)</script>\u0007\u202e & ]]>";
  const elements = await renderSlide(["t.json"], { "t.json": JSON.stringify({ title, servers: 3 }) });
  expect(elements.map(({ name }) => name)).not.toContain("script");
  expect(elements.find(({ name }) => name === "title")?.text).toContain("<script>alert(1)</script>");
});

test("the output file's name can select a picture format, and table-only options are rejected", async () => {
  const { files, code } = await run(["simulate", "-o", "x.svg"]);
  expect(code).toBe(0);
  expect(files["x.svg"]).toMatch(/^<svg /);
  expect(await run(["simulate", "-f", "svg", "--messages"])).toMatchObject({ code: 2, out: "" });
});

test("long zxids are broken into two lines rather than made too small to read", async () => {
  const zxids =
    "0x1200000abc,0x1200000abd,0x1100000fff,0x1200000abc,0x1200000abc,0x1200000abd,0x1200000aaa,0x1200000abc,0x1200000abd";
  const elements = await renderSlide(["--servers", "9", "--zxid", zxids, "--leader", "9", "--fail", "9"]);
  const texts = elements.filter(({ name }) => name === "text");
  expect(texts.map(({ text }) => text)).toContain("> 18:2748");
  for (const { attributes } of texts) expect(Number(attributes["font-size"])).toBeGreaterThan(11);
});

sampleEach([7, 9, 14, 40])(
  "the picture of %i servers that start one by one includes the step that elects the leader",
  async (count) => {
    const sids = Array.from({ length: count }, (_, at) => at + 1);
    const texts = (await renderSlide(["--servers", String(count), "--start", sids.join()])).map(({ text }) => text);
    expect(texts).toContain(`S${Math.floor(count / 2) + 1} is elected`);
    expect(texts.some((text) => text.startsWith(`${count}. S${count} starts`))).toBe(true);
  },
);

describe("the slide of a write that only the old leader has", () => {
  const steps = [{ write: { n: 1, reach: [] } }, { fail: [3] }, { write: 1 }, { restart: [3] }];

  async function readSlide(story: readonly object[], ...args: string[]): Promise<string> {
    const files = { "t.json": JSON.stringify({ servers: 3, leader: 3, steps: story }) };
    const texts = (await renderSlide(["t.json", ...args], files)).filter(({ name }) => name === "text");
    return texts.map(({ text }) => text).join(" ");
  }

  test.each([
    ["en", "S3 deletes the uncommitted write with zxid 1."],
    ["zh-CN", "S3 删除未提交的写入（zxid 1）。"],
  ])("says in %s that the old leader deletes it", async (language, sentence) => {
    expect(await readSlide(steps, "--lang", language)).toContain(sentence);
  });

  test("names the step of an earlier deletion, which the slides of other steps leave out", async () => {
    const longer = [...steps, { write: 1 }];
    expect(await readSlide(longer)).toContain("Step 4: S3 deleted the uncommitted write with zxid 1.");
    expect(await readSlide(longer, "--step", "4")).toContain("S3 deletes");
    for (const step of ["3", "5"]) expect(await readSlide(longer, "--step", step)).not.toContain("delete");
  });

  test("names no deletion if a follower got the write too", async () => {
    expect(await readSlide([{ write: { n: 1, reach: [1] } }, ...steps.slice(1)])).not.toContain("delete");
  });

  test("does not call a confirmed write uncommitted", async () => {
    const wiped = [{ write: 1 }, { fail: [1, 2, 3] }, { wipe: [1, 2] }, { restart: [1, 2] }, { restart: [3] }];
    expect(await readSlide(wiped)).toContain("S3 deletes the write with zxid 1.");
  });
});
