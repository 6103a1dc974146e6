import { expect, test } from "vitest";
import { adler32 } from "../../../../src/real-ensembles/data-directories/data-files/adler32.ts";
import {
  defaultMaxRecordBytes,
  LogScanner,
  parseLastLoggedZxid,
} from "../../../../src/real-ensembles/data-directories/data-files/log-scanner.ts";
import { concat, int32, int64, utf8, withLength } from "../../../../src/real-ensembles/lab/jute.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { logHeader, recordOf, unreadEnd } from "./build-files.ts";

const log = concat(logHeader, recordOf(1n, 0));
const next = recordOf(2n, 8);
const zeros = new Uint8Array(99);
const letters = utf8("ABBA");
const withBody = (body: Uint8Array, length: number) => concat(int64(adler32(body)), int32(length), body, utf8("B"));

sampleEach([
  ["nothing", [], "whole", false],
  ["padding", [zeros], "whole", false],
  ["less padding than a checksum", [zeros.subarray(0, 5)], "whole", false],
  ["a checksum", [next.subarray(0, 8)], "cut", false],
  ["a checksum and padding", [next.subarray(0, 8), zeros], "cut", false],
  ["a record without its marker", [next.subarray(0, -1)], "cut", false],
  ["a cut body with the marker's letter", [next.subarray(0, 20), letters], "cut", false],
  ["a record too short for a transaction", [int64(adler32(letters)), withLength(letters), utf8("B")], "cut", false],
  ["a length beyond the file", [withBody(letters, 50)], "cut", true],
  ["a length within the padding", [withBody(letters, 50), zeros], "cut", true],
  ["the highest allowed length", [int64(1), int32(defaultMaxRecordBytes)], "cut", false],
  ["a higher length", [int64(1), int32(defaultMaxRecordBytes + 1)], "damaged", false],
  ["zeros and more data", [unreadEnd], "whole", true],
  ["a wrong upper half of a checksum", [next.with(0, 1), next], "damaged", false],
])("the end of a log is recognized if its last transaction is followed by %s", (_, rest, end, hasUnreadData) => {
  const bytes = concat(log, ...rest);
  const scanner = new LogScanner(() => {});
  scanner.push(bytes);
  expect([scanner.finish(), scanner.hasUnreadData, parseLastLoggedZxid(bytes)]).toEqual([end, hasUnreadData, 1n]);
});

sampleEach([
  ["a little padding", zeros, true],
  ["long padding", new Uint8Array(2 << 20), true],
  ["unread data", unreadEnd, false],
  ["damage", next.with(0, 1), false],
])("a log is read on only while its rest can matter: after %s", (_, rest, readsOn) => {
  expect(new LogScanner(() => {}).push(concat(log, rest))).toBe(readsOn);
});

test.each([12, 13, 14, 15, 1 << 20, 5 << 20])("one byte of data after %i zeros is noticed", (count) => {
  const scanner = new LogScanner(() => {});
  scanner.push(concat(log, new Uint8Array(count), Uint8Array.of(1), zeros));
  expect(scanner.hasUnreadData).toBe(true);
});
