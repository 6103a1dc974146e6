// Enters questions in the form, runs them, changes them and shares them.
import type { Page } from "playwright-core";
import { findOverlaps } from "../overlaps.mjs";
import { clickAction, clickServer, load, readLeaders, readScene, type Session, zkElect } from "../session.mjs";

export async function run(session: Session) {
  await enterQuestion(session);
  await correctQuestion(session);
  await passOverLeader(session);
  await readAdvice(session);
  await markAllAndStartAgain(session);
  await labelOffServer(session);
  await typeFullWidthZxid(session);
  await keepLastQuestion(session);
  await fitPhone(session);
  await showLongZxids(session);
  await measureZxidField(session);
  return "a question is entered, corrected, run, changed and shared, also on a phone";
}

async function readEnd(page: Page) {
  await page.waitForSelector(".server");
  await page.keyboard.press("End");
  return readLeaders(page);
}

async function enterQuestion(session: Session) {
  const page: Page = await session.open(session.playground);
  const firstExample = await page.locator(".examples option").first().textContent();
  session.checkEqual(firstExample, "Your own question", "the first entry among the examples");
  await page.getByRole("link", { name: "Your own question" }).click();
  for (const [sid, zxid] of Object.entries({ 1: "8", 2: "8", 4: "7" })) await page.fill(`[name=zxid-${sid}]`, zxid);
  await page.selectOption("[name=role-3]", "leads, then fails");
  await page.selectOption("[name=role-5]", "fails");
  session.check(!(await page.isVisible("[name=start]")), "the form asks for the start, although a server leads");
  await page.press("[name=zxid-4]", "Enter");
  session.checkEqual(await readEnd(page), ["S2"], "the leader of the entered question");
  const labels = await page.locator('.server[data-name="S5"] .label').textContent();
  session.check(labels?.endsWith("?"), `S5 has no given zxid, but shows ${labels}`);
  const strip = await page.getByRole("list", { name: "Logs of writes" }).getByRole("listitem").last().textContent();
  session.checkEqual(strip, "S5: not given", "the strip of S5");

  const command = "zk-elect simulate --servers 5 --zxid 8,8,-,7,- --leader 3 --fail 3,5";
  session.checkEqual((await page.textContent(".tools code"))?.trim(), command, "the command above the table");
  await clickAction(page, "share");
  session.checkEqual(await page.textContent("dialog .command"), command, "the shared command");
  await clickAction(page, "close");

  await clickAction(page, "write");
  await page.keyboard.press("End");
  await clickServer(page, 4);
  await clickAction(page, "fail");
  await page.keyboard.press("End");
  const changed = await readScene(page);
  await clickAction(page, "share");
  const file = session.write("own.yaml", await page.textContent(".yaml"));
  session.check(zkElect("simulate", file).includes("S4 fails"), "the shared scenario lacks the change");
  const reader = await session.open(await page.textContent(".link"));
  session.checkEqual(await readScene(reader), changed, "the link to a changed question");

  await reader.getByRole("link", { name: "Edit the question" }).click();
  const values = [await reader.inputValue("[name=zxid-4]"), await reader.inputValue("[name=role-3]")];
  session.checkEqual(values, ["7", "leadsAndFails"], "the form of a shared question");
}

async function correctQuestion(session: Session) {
  const page: Page = await session.open(session.playground);
  await page.selectOption(".examples", "Your own question");
  await page.selectOption("[name=count]", "3");
  await page.fill("[name=zxid-1]", "8");
  await page.fill("[name=zxid-2]", "8,9");
  session.checkEqual(await page.locator(".remarks p").count(), 0, "the refusals while the user types");
  await page.click("footer .next");
  session.checkEqual(await page.getAttribute(":focus", "name"), "zxid-2", "the focus after a refusal");
  session.check((await page.textContent("#remarks-2"))?.includes('found "8,9"'), "the refusal is not next to S2");
  await page.fill("[name=zxid-2]", "9");
  await page.waitForSelector("#remarks-3 :text('the result depends on the zxid of S3')");
  await page.fill("[name=zxid-3]", "100000007");
  await page.waitForSelector("#remarks-3 :text('is read as decimal')");
  await page.getByLabel("in turn").check();
  await page.click("footer .next");
  await page.waitForSelector(".actions :text('is read as decimal')");
  session.checkEqual(await readEnd(page), ["S2"], "the leader of servers that start in turn");
  await clickAction(page, "write");
  await page.keyboard.press("Home");
  await page.waitForSelector(".actions :text('is read as decimal')");
  await page.goBack();
  await page.goBack();
  await page.reload();
  session.checkEqual(await page.inputValue("[name=zxid-3]"), "100000007", "a field after Back and a reload");
}

async function passOverLeader(session: Session) {
  const page: Page = await session.open(`${session.playground}#show=question&servers=5&zxid=9,8,9,8,7&part=form`);
  const choose = async (sid: number, keys: readonly string[]) => {
    await page.focus(`[name=role-${sid}]`);
    for (const key of keys) await page.keyboard.press(key);
  };
  const readRoles = async () => [await page.inputValue("[name=role-1]"), await page.inputValue("[name=role-2]")];
  await choose(1, ["ArrowDown", "ArrowDown"]);
  await choose(2, ["ArrowDown"]);
  await page.waitForURL(/leader=1,2/);
  await page.reload();
  session.checkEqual(await readRoles(), ["leadsAndFails", "leads"], "two leaders after a reload");
  await page.click("footer .next");
  await page.waitForSelector("#remarks-2 :text('S1 and S2 are set to lead')");
  await choose(2, ["ArrowDown", "ArrowDown"]);
  session.checkEqual(await readRoles(), ["leadsAndFails", "fails"], "the roles after the keys have passed 'leads'");
  await page.click("footer .next");
  session.checkEqual(await readEnd(page), ["S3"], "the leader after S1 and S2 have failed");
}

async function readAdvice(session: Session) {
  const page: Page = await session.open(`${session.playground}#show=question&servers=3&zxid=8,1a,7.5&off=1,2`);
  await page.waitForSelector("#remarks-2 :text('write 0x1a')");
  await page.fill("[name=zxid-2]", "0x1a");
  await page.waitForSelector("#remarks-3 :text('write 5 of epoch 7')");
  session.check(!(await page.isVisible(":text('too few')")), "the form answers the sheet");
  await page.click("footer .next");
  await page.waitForSelector(".actions :text('too few servers keep running (1 of 3)')");
  session.checkEqual(await readEnd(page), [], "the leaders of too few servers");
}

async function markAllAndStartAgain(session: Session) {
  const link = "show=question&servers=3&zxid=x,8,99999999999:1&epoch=1,-1,1&leader=1,2";
  const page: Page = await session.open(`${session.playground}#${link}`);
  const readMarked = () =>
    page.$$eval("[aria-invalid=true]", (fields) => fields.map((one) => one.getAttribute("name")));
  session.checkEqual(await readMarked(), ["zxid-1", "role-1", "epoch-2", "role-2", "zxid-3"], "the wrong fields");
  const readValues = () =>
    page.$$eval(".entries [name]", (fields) => fields.map((one) => (one as HTMLInputElement).value));
  const entered = await readValues();
  const blank = Array(5).fill(["", "", "runs"]).flat();
  await page.getByRole("button", { name: "Start again" }).click();
  session.checkEqual(await readValues(), blank, "the form after Start again");
  await page.fill("[name=zxid-1]", "8");
  session.checkEqual(await readMarked(), [], "the wrong fields of a half-typed new question");
  await page.goBack();
  session.checkEqual(await readValues(), entered, "the form after Start again and Back");

  await load(page, `${session.playground}#show=question&servers=3&part=sheet`);
  const gap = page.locator(".gap input").first();
  await gap.fill("9, 9");
  await clickAction(page, "check");
  await page.waitForSelector(".marks p");
  await page.getByRole("button", { name: "Start again" }).click();
  session.check(await page.isVisible(".gap :focus"), "no gap has the focus after Start again");
  await page.reload();
  session.checkEqual([await gap.inputValue(), await page.locator(".marks p").count()], ["", 0], "the emptied sheet");
}

async function labelOffServer(session: Session) {
  const page: Page = await session.open(`${session.playground}#show=question&servers=3&zxid=8,8&fail=3`);
  const readLabel = () => page.textContent("[name=role-3] :checked");
  await page.waitForSelector("#remarks-3 :text('choose “is down or off”')");
  await page.selectOption("[name=role-3]", "is down or off");
  await page.waitForSelector("#remarks-3 p", { state: "detached" });
  await page.selectOption("[name=role-1]", "leads");
  session.checkEqual(await readLabel(), "fails first", "the label of a server that is down, beside a leader");
  await page.click("footer .next");
  await page.waitForSelector(".server");
  await page.click("footer .next");
  session.check((await readScene(page)).caption.startsWith("S3 fails"), "the server does not fail first");
}

async function typeFullWidthZxid(session: Session) {
  for (const [typed, change] of [
    ["９", "zxid-1-9"],
    ["０：９　", "zxid-1-0:9"],
  ]) {
    const page: Page = await session.open(`${session.playground}#show=question&servers=3&server=1`);
    await page.getByLabel("Initial zxid").fill(typed);
    await page.keyboard.press("Enter");
    await page.waitForURL((url) => url.hash.includes(`changes=${change}&`));
    await page.click("h1");
    session.checkEqual(await readEnd(page), ["S1"], `the leader with the zxid ${typed}`);
  }
}

async function measureZxidField(session: Session) {
  const page: Page = await session.newPage();
  const windows = [
    { width: 320, text: "100%" },
    { width: 360, text: "100%" },
    { width: 375, text: "100%" },
    { width: 320, text: "150%" },
    { width: 390, text: "125%" },
    { width: 900, text: "200%" },
  ];
  for (const language of ["en", "zh-CN"]) {
    await load(page, `${session.playground}#show=question&servers=3&zxid=1234&leader=1&part=form&lang=${language}`);
    for (const { width, text } of windows) {
      await page.setViewportSize({ width, height: 700 });
      await page.evaluate((size) => document.documentElement.style.setProperty("font-size", size), text);
      const measure = (name: string) =>
        page.$eval(`[name=${name}]`, (input) => ({ room: input.clientWidth, needed: input.scrollWidth }));
      const [zxid, epoch] = [await measure("zxid-1"), await measure("epoch-1")];
      const where = `at ${width} px with text of ${text} in ${language}`;
      session.check(zxid.room >= zxid.needed, `1234 needs ${zxid.needed} px, but has ${zxid.room} ${where}`);
      session.check(zxid.room >= epoch.room, `the zxid has ${zxid.room} px and the epoch ${epoch.room} ${where}`);
    }
  }
}

async function keepLastQuestion(session: Session) {
  const page: Page = await session.open(`${session.playground}#show=question`);
  const openForm = (tab: Page) => tab.getByRole("link", { name: "Your own question" }).click();
  await page.fill("[name=zxid-2]", "42");
  await page.selectOption(".examples", "partition");
  await page.reload();
  await openForm(page);
  session.checkEqual(await page.inputValue("[name=zxid-2]"), "42", "the question after an example and a reload");
  await page.selectOption(".examples", "partition");
  await page.selectOption(".examples", "Your own question");
  session.checkEqual(await page.inputValue("[name=zxid-2]"), "42", "the question that the menu opens");
  const other: Page = await session.newTab(page.context());
  await load(other, session.playground);
  await openForm(other);
  session.checkEqual(await other.inputValue("[name=zxid-2]"), "", "the question of another tab");
}

async function showLongZxids(session: Session) {
  const page: Page = await session.open(`${session.playground}#show=question&servers=3&zxid=0x100000008&part=form`);
  for (const width of [320, 360, 640, 900]) {
    await page.setViewportSize({ width, height: 700 });
    const isCut = await page.$eval("[name=zxid-1]", (input) => input.scrollWidth > input.clientWidth);
    session.check(!isCut, `0x100000008 is cut off at ${width} px`);
  }
  await page.setViewportSize({ width: 320, height: 640 });
  for (const link of ["show=partition", "show=question&servers=3", "show=question"]) {
    await load(page, `${session.playground}#${link}`);
    session.checkEqual(await page.evaluate(() => document.documentElement.scrollWidth), 320, `the width of ${link}`);
  }
}

async function fitPhone(session: Session) {
  const page: Page = await session.newPage({ viewport: { width: 375, height: 667 } });
  for (const language of ["en", "zh-CN"]) {
    await page.goto("about:blank");
    await load(page, `${session.playground}#show=question&servers=9&zxid=8,x&lang=${language}`);
    session.check(await page.isVisible("#remarks-2 p"), "the link to a refused question gives no reason");
    session.checkEqual(await page.evaluate(findOverlaps), [], `the form on a phone in ${language}`);
  }
}
