/**
 * Invents a run, and tells it in sentences. Each clause has a text and the facts that it states:
 *
 *   "Our ensemble has 3 servers"   servers 3
 *   "S2 leads"                     leader 2
 *   "stop S1"                      step 1: fail 1
 */
import * as fc from "fast-check";

export interface Story {
  readonly text: string;
  readonly facts: readonly string[];
}

/** N is the size, X and Y are servers, V is a zxid, and L is a list of numbers. */
const templates = {
  size: {
    en: ["our ensemble has N servers", "N machines", "we have N nodes"],
    zh: ["一共N台机器", "集群有N个节点", "部署了N台服务器"],
  },
  zxids: {
    en: ["their zxids are L", "they have the last zxids L"],
    zh: ["zxid依次是L", "事务id分别为L"],
  },
  zxid: {
    en: ["X has the zxid V", "X has a zxid of V", "the zxid of X is V"],
    zh: ["X的zxid为V", "X zxid是V"],
  },
  leader: {
    en: ["X leads", "leader: X", "X is the leader and the rest are followers"],
    zh: ["X担任主节点", "领导者是X", "X是leader，其他节点都是follower"],
  },
  startInTurn: {
    en: ["they boot in the order L", "the startup order is L"],
    zh: ["启动顺序为L", "按照L的顺序启动"],
  },
  startTogether: {
    en: ["all servers boot simultaneously", "the whole ensemble comes up at the same time"],
    zh: ["所有机器一起启动", "同时启动"],
  },
  fail: {
    en: ["stop X", "X goes down", "next, X is killed"],
    zh: ["杀掉X", "X挂了", "随后关闭X"],
  },
  failLeader: {
    en: ["stop the leader", "the leader is shut down"],
    zh: ["停掉leader", "主节点停机了"],
  },
  failInTurn: {
    en: ["X dies, then Y dies", "X dies, then Y", "X and Y fail one by one"],
    zh: ["X和Y相继下线", "X、Y依次停机"],
  },
  restart: {
    en: ["reboot X", "X comes back"],
    zh: ["X恢复", "然后重新启动X"],
  },
  pause: {
    en: ["X has a GC pause", "X freezes"],
    zh: ["X卡住了", "X发生GC停顿"],
  },
  cutOff: {
    en: ["X is disconnected", "X is cut off from the others"],
    zh: ["X与其他节点失联", "X被隔离"],
  },
  unknown: {
    en: ["X is painted green", "lightning strikes X"],
    zh: ["X被雷劈了", "X换了硬盘"],
  },
} as const;

const names = { en: ["S#", "node #", "machine #"], zh: ["机器#", "#号", "zk#"] } as const;
const joints = { en: [". ", ", ", ".\n"], zh: ["。", "，", "；"] } as const;

type Slots = { readonly [slot in "N" | "X" | "Y" | "V"]?: number } & { readonly L?: readonly number[] };

class StoryWriter {
  private readonly clauses: string[] = [];
  private readonly facts: string[] = [];
  private stepCount = 0;
  private readonly draw: fc.GeneratorValue;
  private readonly language: "en" | "zh";
  private readonly name: string;
  private readonly sids: readonly number[];

  constructor(draw: fc.GeneratorValue) {
    this.draw = draw;
    this.language = this.pick(["en", "zh"] as const);
    this.name = this.pick(names[this.language]);
    this.sids = [1, 2, 3, 4, 5].slice(0, this.pick([3, 4, 5]));
  }

  write(endsUnclearly: boolean): Story {
    const leader = this.pick([undefined, this.pick(this.sids), this.pick(this.sids)]);
    this.tell("size", { N: this.sids.length }, [`servers ${this.sids.length}`]);
    this.tellZxids(leader);
    if (leader === undefined) this.tellStart();
    else {
      this.tell("leader", { X: leader }, [`leader ${leader}`]);
      this.tellFault(leader);
    }
    if (endsUnclearly) this.tell("unknown", { X: this.pick(this.sids) }, []);

    const joint = this.pick(joints[this.language]);
    return { text: this.clauses.join(joint) + joints[this.language][0].trim(), facts: this.facts };
  }

  /** The leader has the highest zxid. Without a leader, a list of only some servers would mean the survivors. */
  private tellZxids(leader: number | undefined): void {
    const zxids = this.sids.map((sid) => (sid === leader ? 5 : this.pick([1, 2, 3, 4, 5])));
    const factOf = (sid: number) => `zxid of ${sid}: ${zxids[sid - 1]}`;
    const form = this.pick(["none", "list", "byName"]);
    if (form === "list") this.tell("zxids", { L: zxids }, this.sids.map(factOf));
    if (form !== "byName") return;
    const named = leader === undefined ? this.sids : this.shuffle(this.sids).slice(0, 2);
    for (const sid of named) this.tell("zxid", { X: sid, V: zxids[sid - 1] ?? 0 }, [factOf(sid)]);
  }

  private tellStart(): void {
    const form = this.pick(["none", "together", "inTurn"]);
    const order = this.shuffle(this.sids);
    if (form === "inTurn") this.tell("startInTurn", { L: order }, this.steps(order.map((sid) => `start ${sid}`)));
    else if (form === "together") this.tell("startTogether", {}, this.steps([`start ${this.sids}`]));
    else this.facts.push(...this.steps([`start ${this.sids}`]));
    if (form !== "none" && this.pick([true, false])) this.tellFault(undefined);
  }

  private tellFault(leader: number | undefined): void {
    const [X = 1, Y = 2] = this.shuffle(this.sids);
    const kind = this.pick(["fail", "fail", "failLeader", "failInTurn", "pause", "cutOff"] as const);
    const others = this.sids.filter((sid) => sid !== X);
    if (kind === "failInTurn") this.tell(kind, { X, Y }, this.steps([`fail ${X}`, `fail ${Y}`]));
    else if (kind === "pause") this.tell(kind, { X }, this.steps([`pause ${X}`]));
    else if (kind === "cutOff") this.tell(kind, { X }, this.steps([`partition ${X}/${others}`]));
    else if (kind === "failLeader" && leader !== undefined) this.tell(kind, {}, this.steps([`fail ${leader}`]));
    else {
      this.tell("fail", { X }, this.steps([`fail ${X}`]));
      if (this.pick([true, false])) this.tell("restart", { X }, this.steps([`restart ${X}`]));
    }
  }

  private tell(kind: keyof typeof templates, slots: Slots, facts: readonly string[]): void {
    const fill = (slot: string) => {
      if (slot === "L") return (slots.L ?? []).join(this.language === "en" ? ", " : "、");
      const value = String(slots[slot as keyof Slots]);
      return slot === "X" || slot === "Y" ? this.name.replace("#", value) : value;
    };
    this.clauses.push(this.pick<string>(templates[kind][this.language]).replace(/[NXYVL]/g, fill));
    this.facts.push(...facts);
  }

  private steps(steps: readonly string[]): string[] {
    return steps.map((step) => `step ${++this.stepCount}: ${step}`);
  }

  private pick<Item>(items: readonly Item[]): Item {
    return items[this.draw(fc.nat, items.length - 1)] as Item;
  }

  private shuffle(sids: readonly number[]): number[] {
    return this.draw(fc.shuffledSubarray<number>, [...sids], { minLength: sids.length });
  }
}

/** With `endsUnclearly`, the last clause is about a server, but has unknown words. */
export function stories(endsUnclearly: boolean): fc.Arbitrary<Story> {
  return fc.gen().map((draw) => new StoryWriter(draw).write(endsUnclearly));
}
