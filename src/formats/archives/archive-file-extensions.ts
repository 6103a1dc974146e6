import { shellQuote } from "../../text/shell-quote.ts";

const supportedArchive = /\.(?:tar(?:\.gz)?|t[ag]z|zip)(?:\.(?:\d+|a[a-z]))?$/i;
/** For archives that zk-elect cannot open. The first bytes are not enough: .xz and .tar.xz start the same way. */
const unpackCommands: readonly (readonly [ending: RegExp, command: string])[] = [
  [/\.(?:tar\.xz|txz)$/i, "tar xJf"],
  [/\.(?:tar\.bz2|tbz2?)$/i, "tar xjf"],
  [/\.(?:tar\.zst|tzst)$/i, "tar --zstd -xf"],
  [/\.(?:tar\.lz4)$/i, "tar -I lz4 -xf"],
  [/\.(?:tar\.Z|taZ)$/, "tar xZf"],
  [/\.7z$/i, "7z x"],
  [/\.rar$/i, "unrar x"],
];
/** A directory search skips software downloads, because their sample configurations describe no real ensemble. */
const softwareRelease =
  /^(?:(?:apache-)?zookeeper-\d+\.\d+\.\d+|kafka_\d|(?:open)?jdk|jre|node-v\d|apache-\w+-\d)(?!.*(?:logs?|data|backup|conf)\b)/i;

export function isArchiveName(path: string): boolean {
  const name = path.replace(/^.*\//s, "");
  return supportedArchive.test(name) && !softwareRelease.test(name);
}

/** Returns the name of the whole archive, and the command that joins the parts. */
export function parseSplitArchiveName(part: string): { readonly whole: string; readonly command: string } | undefined {
  // As from `split` and 7-Zip: logs.tgz.aa and logs.7z.001.
  const [, whole] = /^(.*\.(?:tar(?:\.\w+)?|t[a-z]z2?|zip|7z|rar))\.(?:\d{3}|a[a-z])$/i.exec(part) ?? [];
  if (whole !== undefined) return { whole, command: `cat ${shellQuote(whole)}.* > ${shellQuote(whole)}` };
  const [, zip] = /^(.*)\.z\d\d$/i.exec(part) ?? [];
  if (zip === undefined) return undefined;
  const joined = `${zip}-whole.zip`;
  return { whole: joined, command: `zip -s 0 ${shellQuote(`${zip}.zip`)} --out ${shellQuote(joined)}` };
}

export function unpackCommandForName(name: string): string | undefined {
  return unpackCommands.find(([ending]) => ending.test(name))?.[1];
}
