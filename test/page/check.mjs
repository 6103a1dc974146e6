// Tests the HTML pages in the system's Chromium: `npm run test:page`. If there is no Chromium, it reports that it was
// skipped.
import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { chromium } from "playwright-core";
import { cardAt } from "./cards.mjs";
import { overlapsIn } from "./overlaps.mjs";

const program = join(import.meta.dirname, "../../bin/zk-elect.cjs");
const folder = mkdtempSync(join(tmpdir(), "zk-elect-page-"));

function browserPath() {
  for (const name of ["chromium", "chromium-browser", "google-chrome", "chrome"]) {
    try {
      return execFileSync("sh", ["-c", `command -v ${name}`], { encoding: "utf8" }).trim();
    } catch {
      // Try the next name.
    }
  }
  return process.env.CHROMIUM;
}

function zkElect(...words) {
  try {
    return execFileSync(process.execPath, [program, ...words], { encoding: "utf8", maxBuffer: 1 << 28 });
  } catch (error) {
    // A scenario whose expectation fails still has its output.
    if (error.status === 1) return error.stdout;
    throw error;
  }
}

const problems = [];
function check(holds, what) {
  if (!holds) problems.push(what);
}

const linesOf = (trace) =>
  trace
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));

const open = (browser, name, ...words) => openPage(browser, name, "simulate", ...words);

async function openPage(browser, name, ...words) {
  const file = join(folder, `${name}.html`);
  zkElect(...words, "-o", file);
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  page.on("pageerror", (error) => problems.push(`${name}: ${error.message}`));
  page.on("request", (request) => {
    if (!/^(file|data):/.test(request.url())) problems.push(`${name}: asks for ${request.url()}`);
  });
  await page.goto(pathToFileURL(file).href);
  return page;
}

/**
 * Returns the server cards of the current scene. `leads` means a filled card, and `line` is the last trace line that it
 * reflects.
 */
const cardsOf = (page) =>
  page.$$eval(".stage g[data-column]", (cards) =>
    cards.map((card) => {
      const [name, ...text] = card.querySelector("title").textContent.split(": ");
      const line = Number(card.getAttribute("data-line"));
      return { name, text: text.join(": "), leads: card.querySelector('rect[rx="3"]') !== null, line };
    }),
  );

const leaders = async (page) => (await cardsOf(page)).flatMap(({ name, leads }) => (leads ? [name] : []));

/** Checks each card against the server's state in the trace at the card's line. */
function checkCards(cards, trace, where) {
  for (const { name, text, leads, line } of cards) {
    // Replies to a candidate, and cards that are not servers, have no trace line.
    if (line === 0) continue;
    const own = cardAt(trace, Number(name.slice(1)), line);
    const holds = leads === own.leads && (own.text?.test(text) ?? true);
    check(holds, `${where}: ${name} is "${text}", by line ${line} ${own.text ?? `it leads: ${own.leads}`}`);
  }
}

async function checkOverlaps(page, where) {
  for (const found of await overlapsIn(page)) problems.push(`${where}: ${found}`);
}

/** Plays a built-in scenario forwards at desktop size and backwards at phone size, checking every scene. */
async function playsToTheEndAndBack(browser, name) {
  const page = await open(browser, name, name);
  const count = async () => (await page.textContent(".count")).split("/").map(Number);
  const [first, last] = await count();
  check(first === 1 && last > 1, `${name}: ${first} of ${last} scenes`);
  const captions = [];
  const trace = linesOf(zkElect("simulate", name, "--json"));
  for (let at = 1; at <= last; at++) {
    captions.push(await page.textContent(".caption"));
    check((await count())[0] === at, `${name}: scene ${at} is ${(await count())[0]}`);
    checkCards(await cardsOf(page), trace, `${name}, scene ${at}`);
    await checkOverlaps(page, `${name}, scene ${at}`);
    await page.keyboard.press("ArrowRight");
  }
  check(
    captions.every((caption) => caption.trim() !== ""),
    `${name}: a scene without a caption`,
  );
  for (const caption of captions) check(caption.split(/\s+/).length <= 25, `${name}: more than 25 words: ${caption}`);
  const { leader } = trace.at(-1);
  const shown = await leaders(page);
  check(leader === null || shown.includes(`S${leader}`), `${name}: S${leader} leads, the page shows ${shown}`);
  await page.setViewportSize({ width: 390, height: 844 });
  for (let at = last; at > 1; at--) {
    await checkOverlaps(page, `${name} on a phone, scene ${at}`);
    await page.keyboard.press("ArrowLeft");
  }
  check((await page.textContent(".caption")) === captions[0], `${name}: not back at the beginning`);
  await page.close();
}

/** Checks that long zxids do not overlap other text at phone size. */
async function fitsAPhone(browser) {
  const page = await open(browser, "phone", "--servers", "8", "--zxid", "11922108", "--leader", "8", "--write", "1");
  await page.setViewportSize({ width: 390, height: 844 });
  const scenes = Number((await page.textContent(".count")).split("/")[1]);
  for (let at = 1; at <= scenes; at++) {
    await checkOverlaps(page, `long zxids on a phone, scene ${at}`);
    await page.keyboard.press("ArrowRight");
  }
  await page.close();
}

/**
 * Checks the SVG slides of the built-in scenarios, alternating English and Chinese, and one slide with very long votes.
 */
async function drawsSlides(browser, names) {
  const page = await browser.newPage({ viewport: { width: 1400, height: 900 } });
  const long = "0x1200000abc,0x1200000abd,0x1100000fff,0x1200000abc,0x1200000abd,0x1200000aaa,0x1200000abc,1,1";
  const longest = ["--servers", "9", "--zxid", long, "--leader", "9", "--fail", "9"];
  for (const [at, words] of [longest, ...names.map((name) => [name])].entries()) {
    await page.setContent(zkElect("simulate", ...words, "-f", "svg", "--lang", at % 2 ? "zh-CN" : "en"));
    await checkOverlaps(page, `the slide of ${words[0]}`);
  }
  await page.close();
}

/** Checks that changing the scenario on the page gives the same result as the command-line program. */
async function runsAgain(browser) {
  const page = await open(browser, "again", "--servers", "5", "--leader", "5", "--fail", "5");
  await page.click(".servers button:has-text('S4')");
  await page.click(".trial button:has-text('Fail')");
  const trace = zkElect("simulate", "--servers", "5", "--leader", "5", "--fail", "5", "--fail", "4", "--json");
  const [download] = await Promise.all([page.waitForEvent("download"), page.click(".trial button:has-text('trace')")]);
  check(readFileSync(await download.path(), "utf8") === trace, "the trace of the page is not that of simulate");
  checkCards(await cardsOf(page), linesOf(trace), "after S4 fails");
  check((await leaders(page)).length === 1, `after S4 fails the page shows ${await leaders(page)}`);
  await page.click(".trial button:has-text('Undo')");
  check((await leaders(page)).join() === "S4", `undone, the page shows ${await leaders(page)}`);
  await page.click(".servers button:has-text('S1')");
  await page.fill(".trial input", "9");
  await page.press(".trial input", "Enter");
  check((await leaders(page)).join() === "S1", `with zxid 9 the page shows ${await leaders(page)}, not S1`);
  await page.selectOption(".trial select", "S2");
  check(!(await page.$(".trial [role=alert]")), "a link that is cut is refused");
  await page.click(".trial button:has-text('Restore')");
  await page.close();
}

/** Checks that the page asks for a prediction before it shows a scene, and explains the answer. */
async function asksFirst(browser) {
  const page = await open(browser, "asks", "five-server-restart");
  await page.keyboard.press("p");
  const isPast = (before) =>
    document.querySelector(".choices") !== null || document.querySelector(".page").textContent !== before;
  while ((await page.$(".choices")) === null) {
    const before = await page.textContent(".page");
    await page.keyboard.press("ArrowRight");
    await page.waitForFunction(isPast, before);
  }
  check(
    (await page.textContent(".caption")).startsWith("S1 votes (1, 8) and receives (4, 7). What is its vote now?"),
    "the first question is another",
  );
  await page.click(".choices button:has-text('(1, 8)')");
  check(
    /^Right\..*reject the vote for S4/.test(await page.textContent(".caption")),
    "the right answer is not taken as one",
  );
  await page.close();
}

/** Checks that a long run opens at its table of contents, and that the URL records the scene, server and language. */
async function opensAtItsList(browser) {
  const steps = Array.from({ length: 20 }, (_, at) => (at % 2 ? { restart: [5] } : { fail: [5] }));
  const file = join(folder, "long.json");
  writeFileSync(file, JSON.stringify({ servers: 5, leader: 4, steps }));
  const page = await open(browser, "long", file);
  await page.click(".contents li:nth-child(3) button");
  await page.click(".servers button:has-text('S2')");
  const address = await page.evaluate(() => location.hash);
  check(/^#scene=\d+&server=2&lang=en$/.test(address), `the address is ${address}`);
  await page.reload();
  check((await page.textContent(".lens h2")).startsWith("S2"), "the address does not open at S2");
  await page.close();
}

/** Works through one lesson: reads it, plays its election, answers its questions and opens the next one. */
async function teaches(browser) {
  const page = await openPage(browser, "lesson", "learn", "3");
  const { questions, lines } = JSON.parse(zkElect("learn", "3", "--json"));
  check((await page.textContent(".lesson")).includes(lines[1]), "the lesson does not say what learn says");
  await page.click(".next");
  await page.keyboard.press("End");
  check((await leaders(page)).join() === "S2", `the lesson's election ends with ${await leaders(page)}`);
  await page.click(".next");
  for (const { answer, choices } of questions) {
    const { text } = choices.find(({ key }) => key === answer);
    await page.locator(".lesson section").last().getByRole("button", { name: text, exact: true }).click();
  }
  check((await page.textContent(".lesson")).includes("3 / 3"), "right answers are not taken as such");
  await page.click(".next");
  check((await page.textContent("h2")).startsWith("Lesson 4"), "the next lesson does not begin");
  await page.reload();
  check((await page.textContent("h2")).startsWith("Lesson 4"), "the address does not open at lesson 4");
  await page.close();
}

const executablePath = browserPath();
if (!executablePath) {
  process.stdout.write(`${"skipped: no Chromium on PATH, nor in the variable CHROMIUM"}\n`);
  process.exit(0);
}
const browser = await chromium.launch({ executablePath, args: ["--disable-quic", "--disable-background-networking"] });
try {
  const files = readdirSync(join(import.meta.dirname, "../../fixtures/scenarios"));
  // Pass a name to test only one page: `node test/page/check.mjs five-server-restart`.
  const names = files.map((file) => file.replace(/\.yaml$/, "")).filter((name) => (process.argv[2] ?? name) === name);
  for (const name of names) await playsToTheEndAndBack(browser, name);
  await drawsSlides(browser, names);
  await fitsAPhone(browser);
  await runsAgain(browser);
  await opensAtItsList(browser);
  await asksFirst(browser);
  await teaches(browser);
  process.stdout.write(
    `${problems.length === 0 ? `${names.length} pages played to the end and back` : problems.join("\n")}\n`,
  );
} finally {
  await browser.close();
  rmSync(folder, { recursive: true });
}
process.exitCode = problems.length === 0 ? 0 : 1;
