import { gunzipSync } from "node:zlib";
import type { PageData } from "../../../src/teaching/html-export/page-data.ts";

/** Returns the data that is embedded in an HTML page, whether or not it is compressed. */
export function readPageData(html: string): PageData {
  const [, isPacked, text = ""] = /id="data"( data-packed)?>(.*?)<\/script>/s.exec(html) ?? [];
  return JSON.parse(isPacked ? gunzipSync(Buffer.from(text, "base64")).toString() : text);
}
