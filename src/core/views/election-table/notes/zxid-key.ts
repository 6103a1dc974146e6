import type { WriteClaim } from "../../../explain/short/statements.ts";
import type { DecidingValue, ElectionTableMessages, EpochStartHolders } from "../../../messages/election-table.en.ts";
import type { ZooKeeperView } from "../../../trace/trace-view.ts";
import { counterOf, epochOf, hasEpoch, isBareZxid, isEpochStart } from "../../../zxid.ts";
import { type Wording, writesIn } from "../../notation.ts";

/** Explains each form of zxid once, where the reader first meets it: a write such as 1:8, and a start such as 2:0. */
export class ZxidKey {
  readonly #view: ZooKeeperView;
  readonly #messages: ElectionTableMessages;
  readonly #hasColons: boolean;
  #knowsColon = false;
  #knowsStart = false;
  #knowsNewEpochs = false;
  /** The scenario's own zxids, once the header has explained them. */
  #given: readonly bigint[] = [];

  constructor(view: ZooKeeperView, { messages, notation }: Wording) {
    this.#view = view;
    this.#messages = messages;
    this.#hasColons = notation.split;
  }

  /** For the header: a short definition, if the scenario itself has a colon. It prefers `example` to the other zxids. */
  describeGiven(example = 0n): string[] {
    this.#given = this.#view.trace.header.cluster.servers.map(({ zxid }) => zxid).filter(hasEpoch);
    const candidates = this.#given.includes(example) ? [example, ...this.#given] : this.#given;
    const write = candidates.find((zxid) => !isEpochStart(zxid));
    const start = candidates.find(isEpochStart);
    const sentences: string[] = [];
    if (write) sentences.push(this.#messages.givenWrite(epochOf(write), counterOf(write)));
    if (start) sentences.push(this.#messages.split(epochOf(start), 0));
    return sentences.length === 0 ? [] : this.#withBareZxids(sentences);
  }

  /** `shown` are the zxids that the reader sees next. `holders` says whom the definition of 2:0 names as having it. */
  describeNew(shown: readonly bigint[], holders: EpochStartHolders = "leader-and-joiners"): string[] {
    if (!this.#hasColons) return [];
    const zxids = shown.filter((zxid) => hasEpoch(zxid) && !this.#given.includes(zxid));
    const [first] = zxids;
    if (!first) return [];
    const sentences: string[] = [];
    if (!this.#knowsColon && !isEpochStart(first)) {
      sentences.push(this.#messages.split(epochOf(first), counterOf(first)));
      this.#knowsNewEpochs = true;
    }
    const start = zxids.find(isEpochStart);
    if (start && !this.#knowsStart) {
      sentences.push(this.#messages.epochStart(epochOf(start), holders));
      this.#knowsStart = true;
    }
    // If a later sentence defines the zxid, the rule for those without a colon still needs something to compare with.
    if (sentences.length === 0 && this.#needsBareRule()) sentences.push(this.#messages.startInEpoch(epochOf(first)));
    return this.#withBareZxids(sentences);
  }

  /** For output that shows an epoch which began during the run. */
  describeNewEpoch(): string[] {
    if (this.#knowsNewEpochs) return [];
    this.#knowsNewEpochs = true;
    return [this.#messages.eachLeaderBeginsEpoch];
  }

  /** Leaves out the definition that a sentence on a deciding value already has. */
  skipDefinitionOf(field: DecidingValue["field"]): void {
    if (field === "zxid") this.#knowsStart = true;
    else this.#knowsNewEpochs = true;
  }

  /** The first definition of the colon also says how a zxid without one compares. */
  #withBareZxids(sentences: string[]): string[] {
    const needsBareRule = this.#needsBareRule();
    this.#knowsColon = true;
    return needsBareRule ? [...sentences, this.#messages.bareZxid] : sentences;
  }

  #needsBareRule(): boolean {
    return !this.#knowsColon && writesIn(this.#view).some(isBareZxid);
  }
}

/** The zxids that the sentence about `claim` names. */
export function zxidsNamedBy(claim: WriteClaim): bigint[] {
  if ("ranges" in claim) return claim.ranges.flat();
  return "zxid" in claim ? [claim.zxid] : [];
}
