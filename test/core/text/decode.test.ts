import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { describe, expect, onTestFinished, test } from "vitest";
import { decodeLogText, decodeNames, decodeStream } from "../../../src/core/text/decode.ts";
import { readInputText } from "../../../src/real-ensembles/files/file-system.ts";
import { fakeIo, runIn } from "../../cli/fake-io.ts";
import { slowTest } from "../../support/tiers.ts";

async function decodeInChunks(bytes: Uint8Array, chunkSize: number): Promise<string> {
  async function* pieces() {
    const buffer = new Uint8Array(chunkSize);
    for (let at = 0; at < bytes.length; at += chunkSize) {
      const part = bytes.subarray(at, at + chunkSize);
      buffer.set(part);
      yield buffer.subarray(0, part.length);
    }
  }
  let text = "";
  for await (const part of decodeStream(pieces())) text += part;
  return text;
}

const encodeUtf16 = (text: string, mark: boolean, big: boolean) => {
  const bytes = Buffer.from((mark ? "\ufeff" : "") + text, "utf16le");
  return big ? bytes.swap16() : bytes;
};

// Texts with their bytes, as produced by iconv.
const legacyEncodings: [name: string, text: string, hex: string][] = [
  ["GBK", "title: 领导者失败，5 台\n", "7469746c653a20c1ecb5bcd5dfcaa7b0dca3ac3520cca80a"],
  ["Windows-1252", "title: Größe – l’été\n", "7469746c653a204772f6df652096206c92e974e90a"],
  ["Big5", "title: 領導者失敗，5 台\n", "7469746c653a20bbe2bec9aacca5a2b1d1a1413520a5780a"],
];

test.each(legacyEncodings)("%s is decoded if the first chunk shows the encoding", async (_, expected, hex) => {
  expect(await decodeInChunks(Buffer.from(hex, "hex"), 1 << 16)).toBe(expected);
});

test("Chinese words are found after many lines of ASCII", () => {
  const ascii = "2026-11-22 16:55:42,001 [myid:1] - INFO  [main:QuorumPeer@1] - LOOKING\n".repeat(800);
  const log = Buffer.concat([Buffer.from(ascii), Buffer.from("bedcbef8c1acbdd30a", "hex")]);
  expect(decodeLogText(log)).toBe(`${ascii}拒绝连接\n`);
});

describe.each([
  ["GBK", "故障", "b9cad5cf"],
  ["GBK", "服务器", "b7fecef1c6f7"],
  ["GB18030", "服务器\u00a0", "b7fecef1c6f781308432"],
  ["Big5", "節點", "b860c249"],
  ["Windows-1252", "Köln", "4bf66c6e"],
])("in %s, the word %s", (_, word, hex) => {
  const encode = (text: string) =>
    Buffer.from(text.replaceAll(word, Buffer.from(hex, "hex").toString("latin1")), "latin1");

  test("is read in the names of an archive, next to a name in UTF-8", () => {
    const names = [1, 2, 3, 4, 5].map((sid) => `${word}/zk${sid}/logs/zookeeper-root-server.out`);
    expect(decodeNames([...names.map(encode), Buffer.from("说明.txt")])).toEqual([...names, "说明.txt"]);
  });

  test.each([
    ["once in much ASCII", `title: ${word}\nservers:\n${"  - sid: 1\n    zxid: 8\n".repeat(5)}`],
    ["in many rows", `sid,zxid,notes\n${`1,8,${word}\n`.repeat(9)}`],
  ])("is read if it stands %s", async (_, text) => {
    expect(await decodeInChunks(encode(text), 1 << 16)).toBe(text);
  });
});

test("GBK that is cut inside its last character stays GBK", () => {
  expect(decodeLogText(Buffer.from("bedcbef8c1acbdd30abedcbe", "hex"))).toBe("拒绝连接\n拒\ufffd");
});

test("UTF-8 that is cut inside its last character stays UTF-8", () => {
  expect(decodeLogText(Buffer.from("拒绝连接。").subarray(0, -1))).toBe("拒绝连接\ufffd");
});

describe("an error in a file", () => {
  const errorOf = async (bytes: Uint8Array, ...flags: string[]) => {
    const folder = mkdtempSync(join(tmpdir(), "zk-elect-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    writeFileSync(join(folder, "servers.csv"), bytes);
    return (await runIn(folder, ["simulate", "servers.csv", ...flags])).err;
  };
  const table = "sid,zxid,state\n1,9,up\n2,8,arrêté\n";

  test("says to save the file as UTF-8 if its encoding was guessed", async () => {
    expect(await errorOf(Buffer.from(table, "latin1"))).toContain(
      "servers.csv: this input is not UTF-8, and was read as windows-1252, which may be wrong; save the file as UTF-8",
    );
  });

  test("does not blame a guessed encoding for a wrong flag", async () => {
    const error = await errorOf(Buffer.from("sid,zxid,site\n1,9,Köln\n2,8,Köln\n", "latin1"), "--fail", "7");
    expect(error).toContain("--fail");
    expect(error).not.toContain("UTF-8");
  });

  test.each(["utf8", "utf16le"] as const)("does not blame %s with a byte order mark", async (encoding) => {
    const error = await errorOf(Buffer.from(`\ufeff${table}`, encoding));
    expect(error).toContain("arrêté");
    expect(error).not.toContain("UTF-8");
  });
});

test("the guessed encoding of standard input is remembered for an error", async () => {
  const io = fakeIo();
  async function* bytes() {
    yield Buffer.from("sid,zxid,état\n", "latin1");
  }
  await readInputText("-", { ...io, stdin: (onGuess) => decodeStream(bytes(), onGuess) });
  expect([...io.guessedEncodings]).toEqual([["-", "windows-1252"]]);
});

describe.each([1 << 16, 7, 3, 2, 1])("text that arrives in chunks of %i bytes", (piece) => {
  const text = "title: 五台服务器 é 😀\nservers: 5\n";

  test("UTF-8 and UTF-16 are decoded, with or without a byte order mark", async () => {
    expect(await decodeInChunks(Buffer.from(text), piece)).toBe(text);
    expect(await decodeInChunks(Buffer.from(`\ufeff${text}`), piece)).toBe(text);
    for (const big of [false, true]) {
      expect(await decodeInChunks(encodeUtf16(text, true, big), piece)).toBe(text);
      if (piece > 40) expect(await decodeInChunks(encodeUtf16(text, false, big), piece)).toBe(text);
    }
  });

  test("no text is lost", async () => {
    expect(await decodeInChunks(Buffer.from("Gr\xf6\xdfe\n", "latin1"), piece)).toMatch(/^Gr[^\0-\x7f]+e\n$/);
    expect(await decodeInChunks(Buffer.from("end \xe4\xbd", "latin1"), piece)).toMatch(/^end \ufffd+$/);
    expect(await decodeInChunks(new Uint8Array(0), piece)).toBe("");
  });
});

slowTest("any text in any chunks is decoded intact from UTF-8, and from UTF-16 with a byte order mark", async () => {
  const text = fc.string({ unit: "binary", minLength: 1, maxLength: 30 }).filter((one) => !/^[\0\ufeff]|\0/.test(one));
  const encoded = fc.constantFrom(
    (one: string) => Buffer.from(one),
    (one: string) => encodeUtf16(one, true, false),
    (one: string) => encodeUtf16(one, true, true),
  );
  await fc.assert(
    fc.property(text, encoded, fc.integer({ min: 1, max: 9 }), async (one, encode, piece) => {
      expect(await decodeInChunks(encode(one), piece)).toBe(one);
    }),
    { numRuns: 50 },
  );
});
