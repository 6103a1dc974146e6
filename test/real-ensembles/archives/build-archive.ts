/** Builds tar and zip archives for tests. */
import { deflateRawSync } from "node:zlib";

interface Member {
  name: string | Uint8Array;
  text?: string | Uint8Array;
  /** The tar entry type: `0` is a file, `2` a symbolic link, `L` a long name, `x` a pax header. */
  type?: string;
  /** The path that a link entry points to. */
  target?: string;
  /** The size to write in the tar header, if it should differ from the real size. */
  length?: number;
}

const block = 512;

/** Builds one tar entry: its header, followed by its content padded to whole blocks. */
export function tarMember({ name, text = "", type = "0", target = "", length }: Member): Buffer {
  const bytes = Buffer.from(text);
  const header = Buffer.alloc(block);
  Buffer.from(name).copy(header, 0, 0, 100);
  header.write("0000644\x000000\x000000\0", 100);
  header.write(`${(length ?? bytes.length).toString(8).padStart(11, "0")}\0`, 124);
  header.write(`00000000000\0        ${type}`, 136);
  header.write(target, 157, 100);
  header.write("ustar\x0000", 257);
  const sum = header.reduce((all, byte) => all + byte, 0);
  header.write(`${sum.toString(8).padStart(6, "0")}\0 `, 148);
  return Buffer.concat([header, bytes, Buffer.alloc((block - (bytes.length % block)) % block)]);
}

export function tarOf(files: Record<string, string | Uint8Array> | readonly Member[]): Buffer {
  const members = Array.isArray(files) ? files : Object.entries(files).map(([name, text]) => ({ name, text }));
  return Buffer.concat([...members.map(tarMember), Buffer.alloc(2 * block)]);
}

interface ZipMember extends Pick<Member, "name" | "text"> {
  /**
   * Writes the entry's sizes after its data, as zip tools do when writing to a pipe. "short" uses 32 bits and "long"
   * 64, "bare" omits the descriptor's signature, and "twice" also writes the sizes in the local header.
   */
  sizes?: "short" | "short, bare" | "long" | "long, bare" | "twice";
  isEncrypted?: boolean;
  method?: number;
  /** The uncompressed size to declare in the zip headers, if it should differ from the real size. */
  length?: number;
}

/**
 * Builds a zip archive as Windows does: file names are raw bytes, with no flag that declares their encoding.
 *
 * @param isZip64 whether to add a Zip64 end record, as `zip - -` does
 */
export function zipOf(files: Record<string, string | Uint8Array> | readonly ZipMember[], isZip64 = false): Buffer {
  const members = Array.isArray(files) ? files : Object.entries(files).map(([name, text]) => ({ name, text }));
  const parts: Buffer[] = [];
  const centralDirectory: Buffer[] = [];
  let at = 0;
  for (const { name, text = "", sizes: written, isEncrypted = false, method = 8, length } of members as ZipMember[]) {
    const [plain, path] = [Buffer.from(text), Buffer.from(name)];
    const bytes = method === 8 ? deflateRawSync(plain) : plain;
    const sizes = Buffer.alloc(12);
    sizes.writeUInt32LE(bytes.length, 4);
    sizes.writeUInt32LE(length ?? plain.length, 8);
    const common = Buffer.alloc(26);
    common.writeUInt16LE(20);
    common.writeUInt16LE((written ? 8 : 0) + (isEncrypted ? 1 : 0), 2);
    common.writeUInt16LE(method, 4);
    common.writeUInt16LE(path.length, 22);
    sizes.copy(common, 10);
    const localHeader = Buffer.from(common);
    const extraField = written?.startsWith("long") ? Buffer.from(`01001000${"0".repeat(32)}`, "hex") : Buffer.alloc(0);
    localHeader.writeUInt16LE(extraField.length, 24);
    if (written !== undefined && written !== "twice") localHeader.fill(extraField.length > 0 ? 0xff : 0, 14, 22);
    const long = Buffer.alloc(20);
    long.writeUInt32LE(bytes.length, 4);
    long.writeUInt32LE(plain.length, 12);
    const signature = written?.endsWith("bare") ? "" : "PK\x07\x08";
    const dataDescriptor = written ? [Buffer.from(signature), extraField.length > 0 ? long : sizes] : [];
    const member = Buffer.concat([Buffer.from("PK\x03\x04"), localHeader, path, extraField, bytes, ...dataDescriptor]);
    const place = Buffer.alloc(14);
    place.writeUInt32LE(at, 10);
    centralDirectory.push(Buffer.concat([Buffer.from("PK\x01\x02\x14\0"), common, place, path]));
    parts.push(member);
    at += member.length;
  }
  const end = Buffer.alloc(22);
  end.write("PK\x05\x06");
  end.writeUInt16LE(centralDirectory.length, 8);
  end.writeUInt16LE(centralDirectory.length, 10);
  end.writeUInt32LE(Buffer.concat(centralDirectory).length, 12);
  end.writeUInt32LE(at, 16);
  const long = Buffer.alloc(isZip64 ? 76 : 0);
  if (isZip64) {
    long.write("PK\x06\x06");
    long.writeUInt32LE(44, 4);
    end.copy(long, 40, 12, 16);
    end.copy(long, 48, 16, 20);
    long.write("PK\x06\x07", 56);
    long.writeUInt32LE(at + Buffer.concat(centralDirectory).length, 64);
  }
  return Buffer.concat([...parts, ...centralDirectory, long, end]);
}
