/** `npm ls` and `npm audit` cannot see the packages inside our bundles. So their list and their licences ship with them. */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "./bundler.ts";

interface Package {
  readonly folder: string;
  readonly name: string;
  readonly version: string;
  /** An SPDX expression. */
  readonly license: string;
}

function readPackage(folder: string): Package {
  const { name, version, license } = JSON.parse(readFileSync(join(root, folder, "package.json"), "utf8"));
  return { folder, name, version, license };
}

/** Returns the packages that the source files belong to. */
export function findPackages(files: readonly string[]): Package[] {
  const folders = new Set(
    files.flatMap((file) => /^((?:.*\/)?node_modules\/(?:@[^/]+\/)?[^/]+)\//.exec(file)?.[1] ?? []),
  );
  return [...folders].sort().map(readPackage);
}

function licenceOf({ folder, name, version }: Package): string {
  const file = readdirSync(join(root, folder)).find((entry) => /^licen[cs]e/i.test(entry));
  if (!file) throw new Error(`${name} is bundled, but ${folder} has no licence file`);
  return `${name} ${version}\n\n${readFileSync(join(root, folder, file), "utf8").trim()}\n`;
}

export function formatLicences(packages: readonly Package[]): string {
  return packages.map(licenceOf).join(`\n${"-".repeat(80)}\n\n`);
}

function toComponent({ name, version, license }: Package, type: "application" | "library") {
  const purl = `pkg:npm/${name.replace("@", "%40")}@${version}`;
  return { type, name, version, purl, licenses: [{ expression: license }] };
}

/** It has no timestamp or serial number, so that the same source gives the same package. */
export function formatCycloneDx(packages: readonly Package[]): string {
  const document = {
    bomFormat: "CycloneDX",
    specVersion: "1.6",
    version: 1,
    metadata: { component: toComponent(readPackage("."), "application") },
    components: packages.map((bundled) => toComponent(bundled, "library")),
  };
  return `${JSON.stringify(document, undefined, 2)}\n`;
}
