import { describe, expect } from "vitest";
import { getExercise, hasExercise } from "../../../src/teaching/learn/exercises/exercises.ts";
import { getLesson, lessonIds } from "../../../src/teaching/learn/lessons.ts";
import { sample, sampleEach, slowTest } from "../../support/tiers.ts";
import { run } from "../fake-io.ts";
import { expectToFit, typeLines } from "./screens.ts";

/** The exercise of lesson 5: S3 leads three servers, and S1 must lead after three steps. */
async function typeInExercise(...lines: string[]): Promise<string[]> {
  return (await typeLines("learn 5", ["", "", ...lines])).slice(2);
}

slowTest("each step shows its rounds and the task, and a success names the rule", async () => {
  const [task, first, , solved, next] = await typeInExercise("fail 3", "fail 2", "start 3", "");
  expect(task).toMatch(/Make S1 the leader.*FOLLOWING +FOLLOWING +LEADING.*3 steps left> $/s);
  expect(first).toMatch(/round 2.*S2 leads\.\nYour task: Make S1 the leader.*2 steps left> $/s);
  expect(solved).toContain("Solved! S1 leads.\nS1 took part in epoch 2");
  expect(next).toContain("(3/3)");
});

slowTest("the exercise on epochs shows them while they differ, and says where the winning one came from", async () => {
  const screens = await typeInExercise("fail 3", "fail 2", "start 3");
  const lastEpochs = screens.slice(0, 3).map((screen) =>
    screen
      .match(/(?<=^ +epoch now +)\d.*/gm)
      ?.at(-1)
      ?.split(/ +/)
      .join(),
  );
  expect(lastEpochs).toEqual([undefined, "2,2,1", "2,2,1"]);
  expect(screens[1]).toContain("As the new leader, S2 begins epoch 2.");
  expect(screens[2]).not.toContain("begins");
  for (const solved of [screens[3], (await typeInExercise("fail 3; fail 2; start 3"))[1]]) {
    expect(solved).toContain("S1 got epoch 2 when it joined S2 in step 1.");
    expectToFit(solved ?? "");
  }
});

slowTest("the text on epochs gives a new leader the zxid that the exercise shows for it", async () => {
  const [text = "", , , elected] = await typeLines("learn 5", ["", "", "fail 3"]);
  const [, zxid] = /Until that write, .*?(\d:\d)/.exec(text.replaceAll("\n", " ")) ?? [];
  expect(elected).toMatch(new RegExp(`S2 is elected.*zxid now +\\S+ +${zxid} `, "s"));
});

slowTest("the exercise on epochs announces none while the leader stays", async () => {
  const [, followerDown] = await typeInExercise("fail 2");
  expect(followerDown).toMatch(/down +LEADING/);
  expect(followerDown).not.toContain("begins");
});

slowTest("an exercise shows a zxid such as 1:0 before a vote uses it", async () => {
  const screens = await typeLines("learn 4", ["", "start 2", "start 4", "start 3"]);
  expect(screens.at(-2)).toMatch(/zxid now +0 +0 +1:0 +0 +0\n.*S3 joined S4 late and got a copy .* with zxid 1:0/s);
});

slowTest("on a full screen, the note on a zxid such as 2:0 stays, and the others give way", async () => {
  const screens = await typeLines("learn 10", ["", "", "s", "", "fail 5", "partition 1,2/3,4"]);
  const split = screens[6] ?? "";
  expect(split).toMatch(/\(4, 2:0\).*The zxid 2:0 is the start of epoch 2/s);
  expect(split).not.toContain("Why 2 s later?");
  expectToFit(split);
});

slowTest("every way to write a step gives the same screen", async () => {
  const english = [
    "fail S3",
    "--fail 3",
    "--fail=3",
    "Crash server 3.",
    "kill the leader",
    "stop 3",
    "fail3",
    "S3 fails",
  ];
  const spellings = [...english, '"fail 3"', "--then --fail 3", "ｆａｉｌ　３", "让 S3 宕机", "关闭leader"];
  const [, expected, ...screens] = await typeInExercise("fail 3", ...spellings.flatMap((line) => ["u", line]));
  for (const [index, line] of spellings.entries()) expect(screens[2 * index + 1], line).toBe(expected);
});

sampleEach(["fail 3, then fail 2 and start 3", "--fail 3 --fail 2 --restart 3", "S3 宕机，S2 宕机，S3 重启"])(
  "one line can have several steps: %s",
  async (line) => {
    expect((await typeInExercise(line))[1]).toMatch(/1\. S3 fails.*2\. S2 fails.*Solved!/s);
  },
);

sampleEach([
  ["what now", 'Type a step such as "fail 2".'],
  ["3", "Type a step such as"],
  ["do not fail 3", "Type a step such as"],
  ["fial 3", "Type a step such as"],
  ["fail", "Type a step such as"],
  ["start something", "Type a step such as"],
  ["fail 8,9", "no server 8; servers are 1 to 3"],
  ["fail \u001b[31m", "Type a step such as"],
  ["fail 3; fail 3", "server 3 is already down"],
  ["fail 2,3; fail leader", "There is no leader now"],
  ["start 1", "S1 is already running."],
  ["resume 1", "Here you can only crash a server or start a server."],
  ["fail all; start 1", "You have only 3 steps."],
  ["u", "There is no step to undo."],
])("%j gets one line, and changes nothing", async (line, reply) => {
  const [, refused, solved] = await typeInExercise(line, "fail 3; fail 2; start 3");
  expect(refused?.split("\n")).toEqual([expect.stringContaining(reply), "3 steps left> "]);
  expect(solved).toContain("Solved!");
});

sampleEach(["S1 and S2 fail", "让 S1 和 S2 宕机"])("%s crashes both, and counts as two steps", async (line) => {
  expect((await typeInExercise(line))[1]).toMatch(/S1 and S2 fail.*1 step left> $/s);
});

slowTest("a miss says why, and the learner can undo, get a hint or begin again", async () => {
  const screens = await typeInExercise("fail 2", "fail 3", "start 3", "fail 1", "u", "h", "try again");
  const [task, , second, missed, refused, undone, hint, again] = screens;
  expect(missed).toMatch(/Not solved\. S3 beat S1.*r: try again/s);
  expect(refused).toMatch(/^Type r to try again/);
  expect(undone).toContain(second);
  expect(hint).toMatch(/^Hint: .*1 step left> $/s);
  expect(again).toBe(task);
});

slowTest("only the second of two Enters shows the solution", async () => {
  const [, , first, , again, second] = await typeInExercise("fail 2", "", "h", "", "");
  expect(first).toBe("Press Enter again to see a solution.\n2 steps left> ");
  expect(again).toBe(first);
  expect(second).toContain("A solution: fail 3");
});

slowTest("where only one kind of step is allowed, its servers are enough, and the zxids stay in view", async () => {
  const [, , , first, second] = await typeLines("learn 2", ["", "", "1", "S3"]);
  expect(first).toMatch(/zxid now +7 +8 +7 +9 +8/);
  expect(second).toContain("Solved!");
});

slowTest("s skips an exercise, and b goes back as far as the list of lessons", async () => {
  const [, ...screens] = await typeInExercise("s", "b", "b", "b", "b");
  const places = screens.map((screen) => /\d\/3|an exercise|Enter: lesson 5/.exec(screen)?.[0]);
  expect(places).toEqual(["3/3", "an exercise", "2/3", "1/3", "Enter: lesson 5", undefined]);
});

slowTest("unknown text on a screen shows the keys instead of moving on", async () => {
  const [, refused, next] = await typeLines("learn 1", ["what now", ""]);
  expect(refused).toBe("Only these keys work here:\n(Enter: continue, b: back, q: stop) ");
  expect(next).toContain("(2/3)");
});

slowTest("at a question, back shows the text again, and b is an answer", async () => {
  const [, , question, text, again, answered] = await typeInExercise("s", "", "back", "", "b");
  expect(text).toContain("(3/3)");
  expect(again).toBe(question);
  expect(answered).toMatch(/^Wrong/);
});

slowTest("the end of the input leaves an exercise on a new line", async () => {
  const ran = await run(["learn", "5"], { columns: 80, rows: 24, isTyped: true, stdin: "\n\n" });
  expect(ran).toMatchObject({ code: 0, err: "", out: expect.stringMatching(/3 steps left> \n$/) });
});

sampleEach([
  ["oops", "Undone."],
  ["start over", "3 steps left"],
  ["restart", "3 steps left"],
  ["I don't know", "Hint:"],
  ["ｈ", "Hint:"],
])("%s is a key, not a step", async (line, reply) => {
  expect((await typeInExercise("fail 3", line))[2]).toContain(reply);
});

sampleEach(["lesson 5", "第5课", "５"])("the list of lessons takes %s, but no other word or number", async (line) => {
  expect((await typeLines("learn", ["no", "17", line]))[3]).toContain("Lesson 5 of");
});

slowTest("a lesson ends with its score, and a question that was given up is not right", async () => {
  const screens = await typeInExercise("s", "", "选ａ。", "不知道", "election 5");
  expect(screens.at(-2)).toMatch(/2 of 3.*Which lesson/s);
});

const places = lessonIds.flatMap((lesson, lessonIndex) =>
  getLesson(lesson).screens.flatMap((id, index, screens) => {
    if (!hasExercise(id)) return [];
    const keys = [...screens.slice(0, index).flatMap((earlier) => (hasExercise(earlier) ? ["", "s"] : [""])), ""];
    return ["en", "zh-CN"].map((lang) => ({ id, lesson: lessonIndex + 1, screen: index + 1, keys, lang }));
  }),
);

describe.each(sample(places))("the exercise after $id, in $lang", ({ id, lesson, screen, keys, lang }) => {
  const command = `learn ${lesson} --lang ${lang}`;
  const type = async (lines: readonly string[]) =>
    (await typeLines(command, [...keys, ...lines])).slice(keys.length, -1);
  const success = /^(?:Solved!|成功了)/m;

  slowTest("is solved by typing the solution that it shows, which the handout has among its answers", async () => {
    const [, , shown = ""] = await type(["", ""]);
    expect(shown).toMatch(/^(?:Your task|任务)/m);
    const [, solution = "none"] = /(?:A solution: |参考答案：)(.*)/.exec(shown) ?? [];
    expect((await type(solution.split("; "))).at(-1)).toMatch(success);

    const [text, answers] = (await run(command.split(" "))).out.split(/^(?:Answers|答案)$/m);
    expect(text).toMatch(new RegExp(`^(Exercise|练习) ${lesson}.${screen}$`, "m"));
    expect(text).not.toContain(solution);
    expect(answers).toContain(solution);
  });

  slowTest("is not solved by copying its examples", async () => {
    const [task = ""] = await type([]);
    const examples = task.match(/(?<=^ {2})[a-z]+(?: [\d,/]+)?/gm) ?? [];
    expect(examples).not.toEqual([]);
    expect((await type(examples)).join("")).not.toMatch(success);
  });

  slowTest("names every allowed step, and suggests only those that it takes now", async () => {
    const { allowed, solution } = getExercise(id);
    const [task = ""] = await type([]);
    for (const kind of allowed) expect(task).toContain(kind);
    const listed = task.match(/(?<=^ {2})[a-z]+(?: [\d,/]+)?/gm) ?? [];
    for (let done = 0; done < solution.length; done++) {
      const steps = solution.slice(0, done).map(({ flag, text }) => `${flag} ${text}`);
      const usage = (await type([...steps, "what"])).at(-1) ?? "";
      const suggested = usage.match(/(?:fail|start|partition) [\d,/]+|write/g) ?? [];
      expect(suggested).not.toEqual([]);
      if (done === 0) expect(suggested).toEqual(listed);
      for (const example of suggested) expect((await type([...steps, example])).at(-1), example).toMatch(/S1 +S2/);
    }
  });

  slowTest("answers each of a series of random lines on one screen of 80x24", async () => {
    const sids = Array.from({ length: Number(getExercise(id).setup.servers) }, (_, index) => index + 1);
    const steps = getExercise(id).allowed.flatMap((kind) =>
      sids.map((sid) => (kind === "partition" ? `partition ${sid},${(sid % 5) + 1}` : `${kind} ${sid}`)),
    );
    let seed = lesson;
    const pick = () => {
      seed = (seed * 48271) % 2147483647;
      return steps[seed % steps.length] ?? "";
    };
    const tries = Array.from({ length: 6 }, () => [pick(), pick(), pick(), pick(), "u", pick(), "r"]);
    for (const shown of await type([...tries.flat(), "", ""])) {
      expectToFit(shown);
      expect(shown).not.toMatch(/\d。\d/);
      expect(shown).toMatch(/> $|r[:：].*$/);
    }
  });
});
