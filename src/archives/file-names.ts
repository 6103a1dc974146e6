/** Archives as they are called. */
import { shellQuote } from "../text/shell-quote.ts";

/** Of those whose members are read where they lie. */
const read = /\.(?:tar(?:\.gz)?|t[ag]z|zip)(?:\.(?:\d+|a[a-z]))?$/i;
/** How others are unpacked, by the end of their names; by their first bytes only what they are packed with is known. */
const others: readonly (readonly [ending: RegExp, command: string])[] = [
  [/\.(?:tar\.xz|txz)$/i, "tar xJf"],
  [/\.(?:tar\.bz2|tbz2?)$/i, "tar xjf"],
  [/\.(?:tar\.zst|tzst)$/i, "tar --zstd -xf"],
  [/\.(?:tar\.lz4)$/i, "tar -I lz4 -xf"],
  [/\.(?:tar\.Z|taZ)$/, "tar xZf"],
  [/\.7z$/i, "7z x"],
  [/\.rar$/i, "unrar x"],
];
/** Programs as they are published, which need not be opened: ZooKeeper's own release has a zoo_sample.cfg, which nobody runs. */
const program =
  /^(?:(?:apache-)?zookeeper-\d+\.\d+\.\d+|kafka_\d|(?:open)?jdk|jre|node-v\d|apache-\w+-\d)(?!.*(?:logs?|data|backup|conf)\b)/i;

/** Whether it is called as an archive that may have logs in it. */
export function isArchiveName(path: string): boolean {
  const name = path.replace(/^.*\//s, "");
  return read.test(name) && !program.test(name);
}

/** An archive that was split, by the name of one of its parts: what it is called once the command has put it together. */
export function parseSplitArchiveName(part: string): { readonly whole: string; readonly command: string } | undefined {
  // As split and 7-Zip call them, and zip.
  const [, whole] = /^(.*\.(?:tar(?:\.\w+)?|t[a-z]z2?|zip|7z|rar))\.(?:\d{3}|a[a-z])$/i.exec(part) ?? [];
  if (whole !== undefined) return { whole, command: `cat ${shellQuote(whole)}.* > ${shellQuote(whole)}` };
  const [, zip] = /^(.*)\.z\d\d$/i.exec(part) ?? [];
  if (zip === undefined) return undefined;
  const joined = `${zip}-whole.zip`;
  return { whole: joined, command: `zip -s 0 ${shellQuote(`${zip}.zip`)} --out ${shellQuote(joined)}` };
}

/** The command that unpacks an archive that is not read, without its name; undefined for any other file. */
export function unpackCommandForName(name: string): string | undefined {
  return others.find(([ending]) => ending.test(name))?.[1];
}
