import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { isSimplified, traditionalModule } from "../../src/build/generate-traditional-chinese.mjs";

const folder = join(import.meta.dirname, "../../src");

/** The sources of all texts in simplified Chinese, and what the build makes of them in traditional Chinese. */
export const chineseTexts = readdirSync(folder, { recursive: true, encoding: "utf8" })
  .filter((file) => isSimplified.test(file))
  .map((file) => ({ file, source: readFileSync(join(folder, file), "utf8") }))
  .filter(({ source }) => /\p{Script=Han}/u.test(source))
  .map(({ file, source }) => ({ file, "zh-CN": source, "zh-TW": traditionalModule(source, file) }));
