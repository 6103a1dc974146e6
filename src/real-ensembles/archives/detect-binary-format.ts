import type { ErrorCode } from "../../core/errors/error-codes.ts";
import { InputError } from "../../core/errors/input-error.ts";
import { withMinFirstChunk } from "../../core/text/byte-chunks.ts";
import { shellQuote } from "../../core/text/shell-quote.ts";
import { looksLikeTar } from "./tar-headers.ts";

const compressionFormats: readonly (readonly [magic: string, kind: string, command: string])[] = [
  ["fd377a585a00", "xz", "xz -dk"],
  ["425a68", "bzip2", "bzip2 -dk"],
  ["28b52ffd", "zstd", "zstd -d"],
  ["04224d18", "lz4", "lz4 -dk"],
  ["504b0304", "zip", "unzip"],
  // `zip -s` writes 4 extra bytes first, even if there is only one part.
  ["504b0708504b0304", "zip", "unzip"],
  ["504b3030504b0304", "zip", "unzip"],
  ["526172211a07", "rar", "unrar x"],
  ["377abcaf271c", "7z", "7z x"],
  ["1f9d", "compress", "uncompress -k"],
];

/** A .docx or .odt file is a zip archive, so the name of its first entry is checked too. */
const documents: readonly (readonly [begin: RegExp, program: string])[] = [
  [/^PK.{28}(?:\[Content_Types\]|_rels\/|docProps\/|xl\/|word\/)/s, "Office"],
  [/^PK.{28}mimetypeapplication\/vnd\.oasis/s, "LibreOffice"],
  [/^ÐÏ.à/s, "Office"],
  [/^%PDF-/, "PDF"],
  [/^\{\\rtf/, "RTF"],
];

const images: readonly (readonly [begin: RegExp, kind: string])[] = [
  [/^\x89PNG/, "PNG"],
  [/^\xff\xd8\xff/, "JPEG"],
  [/^GIF8/, "GIF"],
  [/^RIFF.{4}WEBP/s, "WebP"],
];

/** FileTxnLog.TXNLOG_MAGIC, FileSnap.SNAP_MAGIC, and Snappy-compressed snapshots. */
const dataFileFormats: readonly (readonly [begin: RegExp, which: "log" | "snapshot"])[] = [
  [/^ZKLG/, "log"],
  [/^ZKSN|^\x82SNAPPY\0/, "snapshot"],
];

const headLength = 512;

export type ArchiveKind = "tar" | "tar.gz" | "zip";

export function looksLikeGzip(bytes: Uint8Array): boolean {
  return bytes[0] === 0x1f && bytes[1] === 0x8b;
}

export function isCompressed(head: Uint8Array): boolean {
  return /^(?:1f8b|504b)/.test(hex(head));
}

export function hex(head: Uint8Array): string {
  return Buffer.from(head.subarray(0, headLength)).toString("hex");
}

function latin(head: Uint8Array): string {
  return Buffer.from(head.subarray(0, headLength)).toString("latin1");
}

export function detectDocumentFormat(head: Uint8Array): string | undefined {
  return documents.find(([begin]) => begin.test(latin(head)))?.[1];
}

export function detectDataFile(head: Uint8Array): "log" | "snapshot" | undefined {
  return dataFileFormats.find(([begin]) => begin.test(latin(head)))?.[1];
}

/** Throws InputError before yielding anything that is not text. The caller must decompress gzip first. */
export async function* rejectUnreadableFormats(
  file: string,
  bytes: AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array> {
  let isFirst = true;
  for await (const chunk of withMinFirstChunk(bytes, headLength)) {
    const fault = isFirst ? unreadableFormatError(file, chunk) : undefined;
    if (fault) throw new InputError([{ file, fault }]);
    isFirst = false;
    yield chunk;
  }
}

function unreadableFormatError(file: string, bytes: Uint8Array): ErrorCode | undefined {
  const head = latin(bytes);
  const program = detectDocumentFormat(bytes);
  if (program !== undefined) return ["isDocument", program];
  const [, image] = images.find(([begin]) => begin.test(head)) ?? [];
  if (image !== undefined) return ["isImage", image];
  const which = detectDataFile(bytes);
  if (which !== undefined) return ["isData", which];
  const [kind, command] = detectCompression(bytes) ?? [];
  return kind === undefined || command === undefined ? undefined : ["packed", kind, formatUnpackCommand(command, file)];
}

/** Undefined for gzip and plain files. */
export function detectCompression(bytes: Uint8Array): readonly [kind: string, command: string] | undefined {
  if (looksLikeTar(bytes)) return ["tar", "tar xf"];
  const start = hex(bytes);
  const [, kind, command] = compressionFormats.find(([magic]) => start.startsWith(magic)) ?? [];
  return kind === undefined || command === undefined ? undefined : [kind, command];
}

/** `command` is the fallback for an unknown extension. */
export function formatUnpackCommand(command: string, file: string): string {
  return `${unpackCommandForName(file) ?? command} ${file === "-" ? "" : shellQuote(file)}`.trimEnd();
}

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
