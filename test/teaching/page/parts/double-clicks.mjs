// Checks that a double click does one thing, except on the buttons that step through the scenes.
import { clickAction, clickServer, load, nextPaint, readScene } from "../session.mjs";

export async function run(session) {
  const page = await session.newPage();
  const open = (fragment) => load(page, `${session.playground}#${fragment}`);
  /** The page is drawn between the two clicks, as it is for a person. */
  const clickTwice = async (selector) => {
    await page.hover(selector);
    for (const clickCount of [1, 2]) {
      await page.mouse.down({ clickCount });
      await page.mouse.up({ clickCount });
      await page.evaluate(nextPaint);
    }
  };

  await open("scene=99");
  await clickAction(page, "split");
  await clickServer(page, 2);
  await clickTwice("[data-action=confirm]");
  session.check(/changes=split-2@1&/.test(page.url()), `"Split now" leads to ${page.url()}`);
  session.checkEqual(await page.locator(".picking").count(), 0, 'new splits begun by "Split now"');

  await open("show=3&screen=2");
  await clickTwice(".next");
  session.check(await page.isVisible(".task"), '"Exercise" skips the exercise');
  await clickTwice('.server[data-name="S3"]');
  session.checkEqual(await page.locator(".task .taken").allTextContents(), ["Fail S3"], "the steps of a double click");

  await open("show=five-server-restart&scene=1");
  await clickTwice(".next");
  session.check((await readScene(page)).position.startsWith("3 /"), 'two quick clicks on "Next" do not go two scenes');
  await open("show=five-server-restart&scene=4");
  await page.keyboard.press("p");
  await clickTwice(".next");
  session.check(await page.isVisible(".answer:enabled >> nth=0"), '"Next" skips its own question');

  await open("show=8&screen=2&scene=99");
  await page.keyboard.press("ArrowLeft");
  await clickTwice(".next");
  session.check(await page.isVisible(".stage"), '"Next" leaves the run without showing its last scene');
  return "a double click splits, opens an exercise and crashes a server once, and steps twice";
}
