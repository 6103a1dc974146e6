// Saves the pictures of the playground that the READMEs show. Run it with `npm run pictures`.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { withSession } from "./session.mjs";

const maxBytes = 300_000;
const files = { en: "docs/playground.png", "zh-CN": "docs/playground.zh-CN.png" };

await withSession(async (session) => {
  for (const [language, file] of Object.entries(files)) {
    // In this scene S4 changes its vote, and its strip shows why.
    const page = await session.open(`${session.playground}#scene=7&lang=${language}`, { deviceScaleFactor: 1.5 });
    const picture = await page.screenshot();
    if (picture.length > maxBytes) throw new Error(`${file} would have ${picture.length} bytes`);
    writeFileSync(join(import.meta.dirname, "../../..", file), picture);
    process.stdout.write(`${file}: ${picture.length} bytes\n`);
  }
});
