import { join } from "node:path";
import { runInThisContext } from "node:vm";
import { buildSync } from "esbuild";
import fastStringWidth from "fast-string-width";
import { expect } from "vitest";
import { slowTest } from "../support/tiers.ts";

slowTest(
  "the build's shortcut gives the width that fast-string-width gives, for every character of the basic plane",
  () => {
    const entryPoints = [join(import.meta.dirname, "../../src/build/stub-string-width-package.cjs")];
    const [bundle] = buildSync({ entryPoints, bundle: true, globalName: "widthOf", write: false }).outputFiles;
    const widthOf: (text: string) => number = runInThisContext(`(() => { ${bundle?.text}; return widthOf; })()`);
    const texts = Array.from({ length: 0x10000 }, (_, code) => `S1 ${String.fromCharCode(code)}当选`);
    expect(texts.filter((text) => widthOf(text) !== fastStringWidth(text))).toEqual([]);
  },
);
