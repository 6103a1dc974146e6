// Clicks servers and buttons at random. No click may cause an error, and every action that is offered must take effect.

const clicks = 200;
const seed = Number(process.env.SEED ?? 1);

export async function run(session) {
  const page = await session.open(session.playground);
  const { problems, changes } = await page.evaluate(clickAtRandom, { clicks, seed });
  for (const problem of problems) session.check(false, `seed ${seed}, ${problem}`);
  session.check(changes >= clicks / 10, `seed ${seed}: only ${changes} clicks changed the run`);
  return `${clicks} clicks with seed ${seed} made ${changes} changes without an error`;
}

/** Runs in the browser. */
async function clickAtRandom({ clicks, seed }) {
  let state = seed;
  const choose = (items) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return items[Math.floor((state / 2 ** 32) * items.length)];
  };
  const groups = ['.server[aria-disabled="false"]', ".actions button:enabled", "footer :is(.back, .next):enabled"];
  const changesInAddress = () => new URLSearchParams(location.hash.slice(1)).get("changes");
  const problems = [];
  let changes = 0;
  for (let click = 1; click <= clicks; click++) {
    const target = choose(
      choose(groups.map((group) => document.querySelectorAll(group)).filter(({ length }) => length > 0)),
    );
    const [before, entry] = [changesInAddress(), navigation.currentEntry.key];
    target.dispatchEvent(new MouseEvent("click", { bubbles: true }));
    await new Promise((resolve) => setTimeout(resolve));
    const isChange = /^(start|fail|restart|pause|resume|confirm|heal|undo)$/.test(target.dataset.action);
    const where = `click ${click} on "${target.textContent}" with the changes ${before}`;
    if (isChange && navigation.currentEntry.key === entry) problems.push(`${where}: nothing happens`);
    if (document.querySelector(".warning") || !document.querySelector(".caption")?.textContent)
      problems.push(`${where}: an error`);
    if (changesInAddress() !== before) changes++;
  }
  return { problems, changes };
}
