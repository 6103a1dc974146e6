/** Recognizes archives by their file names. */
import { shellQuote } from "../../text/shell-quote.ts";

/** Matches the names of the archives that zk-elect can read directly: tar, tar.gz and zip. */
const supportedArchive = /\.(?:tar(?:\.gz)?|t[ag]z|zip)(?:\.(?:\d+|a[a-z]))?$/i;
/**
 * The shell commands to suggest for archives that zk-elect cannot open itself, by file extension. The first bytes of a
 * file are not enough to choose the command: .xz and .tar.xz files start the same way.
 */
const unpackCommands: readonly (readonly [ending: RegExp, command: string])[] = [
  [/\.(?:tar\.xz|txz)$/i, "tar xJf"],
  [/\.(?:tar\.bz2|tbz2?)$/i, "tar xjf"],
  [/\.(?:tar\.zst|tzst)$/i, "tar --zstd -xf"],
  [/\.(?:tar\.lz4)$/i, "tar -I lz4 -xf"],
  [/\.(?:tar\.Z|taZ)$/, "tar xZf"],
  [/\.7z$/i, "7z x"],
  [/\.rar$/i, "unrar x"],
];
/**
 * Matches the names of software downloads, such as apache-zookeeper-3.9.3-bin.tar.gz. A directory search skips these
 * archives, because their sample configurations describe no real ensemble.
 */
const softwareRelease =
  /^(?:(?:apache-)?zookeeper-\d+\.\d+\.\d+|kafka_\d|(?:open)?jdk|jre|node-v\d|apache-\w+-\d)(?!.*(?:logs?|data|backup|conf)\b)/i;

/** Checks whether a file is named like an archive that may contain logs. */
export function isArchiveName(path: string): boolean {
  const name = path.replace(/^.*\//s, "");
  return supportedArchive.test(name) && !softwareRelease.test(name);
}

/** For one part of a split archive, returns the name of the whole archive and the command that joins the parts. */
export function parseSplitArchiveName(part: string): { readonly whole: string; readonly command: string } | undefined {
  // Match the names that `split` and 7-Zip give to the parts of an archive, such as logs.tgz.aa and logs.7z.001.
  const [, whole] = /^(.*\.(?:tar(?:\.\w+)?|t[a-z]z2?|zip|7z|rar))\.(?:\d{3}|a[a-z])$/i.exec(part) ?? [];
  if (whole !== undefined) return { whole, command: `cat ${shellQuote(whole)}.* > ${shellQuote(whole)}` };
  const [, zip] = /^(.*)\.z\d\d$/i.exec(part) ?? [];
  if (zip === undefined) return undefined;
  const joined = `${zip}-whole.zip`;
  return { whole: joined, command: `zip -s 0 ${shellQuote(`${zip}.zip`)} --out ${shellQuote(joined)}` };
}

/**
 * Returns the command that unpacks an unsupported archive, such as `7z x` for logs.7z. Returns undefined for other
 * names.
 */
export function unpackCommandForName(name: string): string | undefined {
  return unpackCommands.find(([ending]) => ending.test(name))?.[1];
}
