import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

function bundledPackageFolders({ inputs }) {
  return Object.keys(inputs).flatMap((file) => /^((?:.*\/)?node_modules\/(?:@[^/]+\/)?[^/]+)\//.exec(file)?.[1] ?? []);
}

function licenceOf(folder) {
  const { name, version } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  const file = readdirSync(folder).find((entry) => /^licen[cs]e/i.test(entry));
  if (!file) throw new Error(`${name} is bundled, but ${folder} has no licence file`);
  return `${name} ${version}\n\n${readFileSync(join(folder, file), "utf8").trim()}\n`;
}

/** The licences of bundled packages must ship with their code. */
export function licencesOf(builds) {
  const folders = new Set(builds.flatMap(({ metafile }) => bundledPackageFolders(metafile)));
  return [...folders]
    .sort()
    .map(licenceOf)
    .join(`\n${"-".repeat(80)}\n\n`);
}
