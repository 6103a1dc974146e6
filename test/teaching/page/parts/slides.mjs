// Checks that no texts overlap on the slides of the built-in scenarios, alternating English and Chinese.
import { findOverlaps } from "../overlaps.mjs";
import { scenarios, zkElect } from "../session.mjs";

const longZxids = "0x1200000abc,0x1200000abd,0x1100000fff,0x1200000abc,0x1200000abd,0x1200000aaa,0x1200000abc,1,1";

export async function run(session) {
  const page = await session.newPage({ viewport: { width: 1400, height: 900 } });
  const slides = [
    ["--servers", "9", "--zxid", longZxids, "--leader", "9", "--fail", "9"],
    "--servers 5 --leader 5 --write 3 --fail 5 --wipe 5 --restart 5 --fail 4".split(" "),
    "--servers 3 --leader 3 --write 2 --fail 3 --fail 1 --restart 3".split(" "),
    ...scenarios.map(({ name }) => [name]),
  ];
  for (const [at, args] of slides.entries()) {
    await page.setContent(zkElect("simulate", ...args, "-f", "svg", "--lang", at % 2 ? "zh-CN" : "en"));
    session.checkEqual(await page.evaluate(findOverlaps), [], `overlaps on the slide of ${args[0]}`);
  }
  return `${slides.length} slides without overlaps`;
}
