// Writes, fails two leaders and cuts a follower off, and checks each caption against the picture below it.
import { clickAction, clickServer, readLeaders, readScene } from "../session.mjs";

const names = String.raw`(S\d(?:(?:, | and | to |-)S\d)*)`;

/** Each claim gets the picture, and the groups that its pattern matched. */
const claims = [
  [`${names} fails`, ({ all }, sids) => all(sids, /^down$/)],
  [`${names} (?:is back|stays? LOOKING)`, ({ all }, sids) => all(sids, /^LOOKING$|^\(/)],
  [`${names} (?:is elected|leads)`, ({ all }, sids) => all(sids, /^LEADING$/)],
  [`(?:got it from|leader(?: is|,)?|joins) ${names}(?! fails)`, ({ all }, sids) => all(sids, /^LEADING$/)],
  [`${names} (?:follows? it|joins)`, ({ all }, sids) => all(sids, /^FOLLOWING$/)],
  [
    `${names} votes? for (?:itself|themselves)`,
    ({ votesFor }, sids) => sidsIn(sids).every((sid) => votesFor(sid, sid)),
  ],
  [
    `${names} (?:changes? (?:its vote|their votes) to|votes? for) S(\\d)`,
    ({ votesFor }, sids, candidate) => sidsIn(sids).every((sid) => votesFor(sid, candidate)),
  ],
  [
    `${names} lacked the write with zxid ([\\d:]+)`,
    ({ zxids }, sids, zxid) => sidsIn(sids).every((sid) => zxids[sid - 1] === zxid),
  ],
  ["(\\d) voters? (?:is|are) LOOKING", ({ looking }, count) => looking === Number(count)],
  ["too few", ({ looking, states }) => looking < 3 && !states.includes("LEADING")],
  ["That is a quorum", ({ isEnough }) => isEnough],
  ["cannot reach the leader|Messages between", ({ cuts }) => cuts === 1],
].map(([pattern, holds]) => [new RegExp(pattern, "g"), holds]);

export async function run(session) {
  const url = session.pageOf("simulate", "--servers", "5", "--leader", "5", "--zxid", "8", "--write", "1");
  const page = await session.open(`${url}#scene=99`);
  const captions = [];
  const act = async (sid, action, other) => {
    if (sid) await clickServer(page, sid);
    await clickAction(page, action);
    if (other) await clickServer(page, other);
    const played = await playToEnd(session, page);
    captions.push(...played);
    return played.join(" ");
  };
  await act(undefined, "write");
  await act(4, "miss-write");
  session.checkEqual((await readPicture(page)).zxids, ["11", "11", "11", "10", "11"], "the zxids after the writes");
  session.check((await act(5, "fail")).includes("S4 lacked the write"), "no caption says that S4 was behind");
  session.checkEqual(await readLeaders(page), ["S3"], "the leader while S4 is behind");
  await act(3, "fail");
  session.checkEqual(await readLeaders(page), ["S4"], "the next leader");
  await act(5, "restart");
  const cut = await act(1, "cut", 4);
  session.check(cut.includes("cannot reach the leader, S4") && !/quorum|too few/.test(cut), `after the cut: ${cut}`);
  await act(undefined, "undo");
  await act(undefined, "undo");
  session.check((await act(4, "fail")).includes("That is too few"), "no caption says that two votes are too few");
  return `${captions.length} captions are true of their pictures`;
}

async function playToEnd(session, page) {
  const captions = [];
  for (let isLast = false; !isLast; await page.keyboard.press("ArrowRight")) {
    const { caption, position } = await readScene(page);
    const picture = await readPicture(page);
    for (const [pattern, holds] of claims) {
      for (const [claim, ...groups] of caption.matchAll(pattern))
        session.check(holds(picture, ...groups), `"${claim}" in "${caption}" is above ${picture.states.join(" | ")}`);
    }
    captions.push(caption);
    isLast = /^(\d+) \/ \1$/.test(position);
  }
  return captions;
}

async function readPicture(page) {
  const drawn = await page.evaluate(() => {
    const servers = [...document.querySelectorAll(".server")];
    return {
      states: servers.map(({ dataset }) => dataset.text),
      zxids: servers.map(({ textContent }) => /zxid\s(\S+)/.exec(textContent)?.[1]),
      isEnough: document.querySelector(".meter.enough") !== null,
      cuts: document.querySelectorAll(".cut").length,
    };
  });
  const { states } = drawn;
  return {
    ...drawn,
    looking: states.filter((state) => /^LOOKING$|^\(/.test(state)).length,
    all: (sids, state) => sidsIn(sids).every((sid) => state.test(states[sid - 1])),
    votesFor: (sid, candidate) => states[sid - 1].startsWith(`(${candidate},`),
  };
}

function sidsIn(text) {
  return [...text.matchAll(/S(\d)(?:(?: to |-)S(\d))?/g)].flatMap(([, from, to = from]) =>
    Array.from({ length: to - from + 1 }, (_, at) => Number(from) + at),
  );
}
