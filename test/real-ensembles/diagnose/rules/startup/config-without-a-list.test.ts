import { expect, test } from "vitest";
import { run } from "../../../../cli/fake-io.ts";
import { cfg } from "../../support/log-builder.ts";

async function summarize(files: Record<string, string>) {
  const { code, out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  return [
    code,
    ...JSON.parse(out).findings.map(({ kind, sids }: { kind: string; sids: number[] }) => `${kind} ${sids}`),
  ];
}

const layouts = [
  ["zoo.cfg", "myid"],
  ["conf/zoo.cfg", "data/myid"],
];

const ensemble = ([config, myid]: readonly string[], second: string, id = 2) => ({
  [`a/${config}`]: cfg([1, 2, 3]),
  [`a/${myid}`]: "1\n",
  [`b/${config}`]: second,
  [`b/${myid}`]: `${id}\n`,
});

test.each(layouts)("a %s without server lines is an error if others list the id in %s", async (...layout) => {
  expect(await summarize(ensemble(layout, cfg([])))).toEqual([1, "stand-alone 2"]);
  expect(await summarize(ensemble(layout, cfg([], "dynamicConfigFile=/conf/zoo.cfg.dynamic")))).toEqual([0]);
  expect(await summarize(ensemble(layout, cfg([]), 7))).not.toContain("stand-alone 7");
});

test("a sample beside a server's real zoo.cfg is not taken for its configuration", async () => {
  const files = { ...ensemble(["zoo.cfg", "myid"], cfg([1, 2, 3])), "b/zoo_sample.cfg": cfg([]) };
  expect(await summarize(files)).toEqual([0]);
});

test.each(["", "# to do\n"])("a zoo.cfg with only %j gets no all-clear", async (text) => {
  const files = ensemble(["zoo.cfg", "myid"], text);
  expect((await run(["diagnose", ...Object.keys(files)], { files })).code).not.toBe(0);
  expect((await run(["diagnose", "b/zoo.cfg"], { files })).code).not.toBe(0);
});
