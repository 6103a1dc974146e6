import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { run } from "../cli/fake-io.ts";
import { sampleEach } from "../support/tiers.ts";

const root = join(import.meta.dirname, "../..");
const read = (path: string) => readFileSync(join(root, path), "utf8");
const contents: Record<string, string[]> = JSON.parse(read("dist/.contents.json"));

/** Returns the packages that have code in the given source files, and those whose licence `text` lacks. */
function checkLicences(files: readonly string[], text: string) {
  const bundled = [...new Set(files.flatMap((file) => /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(file)?.[0] ?? []))];
  const missing = bundled.filter((folder) => {
    const file = readdirSync(join(root, folder)).find((entry) => /^licen[cs]e/i.test(entry));
    const { name, version } = JSON.parse(read(`${folder}/package.json`));
    return !file || !text.includes(`${name} ${version}\n\n${read(`${folder}/${file}`).trim()}`);
  });
  return { bundled, missing };
}

test("the package has the licence of every library in the program, the library and the page", () => {
  const { bundled, missing } = checkLicences(Object.values(contents).flat(), read("dist/THIRD_PARTY_LICENSES.txt"));
  expect(bundled).toEqual(expect.arrayContaining(["node_modules/commander", "node_modules/preact"]));
  expect(missing).toEqual([]);
});

test("the CycloneDX list has every bundled library, in the version of the lock file", () => {
  const { bundled } = checkLicences(Object.values(contents).flat(), "");
  const locked = JSON.parse(read("package-lock.json")).packages;
  const { bomFormat, specVersion, metadata, components } = JSON.parse(read("dist/bom.cdx.json"));
  expect([bomFormat, specVersion]).toEqual(["CycloneDX", "1.6"]);
  expect(metadata.component).toMatchObject({ type: "application", purl: `pkg:npm/zk-elect@${locked[""].version}` });
  expect(components).toEqual(
    bundled.sort().map((folder) => {
      const { version, license } = locked[folder];
      const name = folder.split("node_modules/").at(-1) ?? "";
      const purl = `pkg:npm/${name.split("/").map(encodeURIComponent).join("/")}@${version}`;
      return { type: "library", name, version, purl, licenses: [{ expression: license }] };
    }),
  );
});

sampleEach(["simulate", "explain", "learn", "scenarios"])(
  "the page of %s has the licence of every library in it",
  async (command) => {
    const { out } = await run([command, "--format", "html"]);
    const { bundled, missing } = checkLicences(contents["page"] ?? [], out);
    expect(bundled).toContain("node_modules/preact");
    expect(missing).toEqual([]);
  },
);
