/**
 * What `--json` prints, by the names that `zk-elect schema` has for it. The build makes the JSON Schemas from these types
 * (`src/build/schema-maker.mjs`): the comments here, and in the files that they come from, are what users read there.
 */

import type { DiagnosisDocument } from "../diagnose/report/format.ts";
import type { ProtocolExplanationDocument, ProtocolExplanationJson } from "../protocols/actors/explanation-json.ts";
import type { Fact } from "../protocols/api/presenter.ts";
import type { CuratorFact } from "../protocols/curator/explain/facts.ts";
import type { ZenFact } from "../protocols/elasticsearch/explain/facts.ts";
import type { KafkaFact } from "../protocols/kafka-controller/explain/facts.ts";
import type { RaftFact } from "../protocols/raft/explain/facts.ts";
import type { RaceFact } from "../protocols/znode-race/explain/facts.ts";
import type { ComparisonDocument } from "../render/compare/json.ts";
import type { ElectionsDocument } from "../render/logs/election-list.ts";
import type { ExplanationDocument } from "../zookeeper/service/explanation-json.ts";
import type { ReplayDocument } from "../zookeeper/views/common/replay-report.ts";
import type { ScenariosDocument } from "./protocols/scenarios-document.ts";
import type { LessonDocument, LessonsDocument } from "./teaching/lessons.ts";
import type { QuizDocument } from "./teaching/quiz-format.ts";
import type { RulesDocument } from "./teaching/rules.ts";

/** As `--json` has what was released without them. */
type Untyped<T> = Omit<T, "type" | "version">;
type Told<F extends Fact> = ProtocolExplanationDocument<F> | ProtocolExplanationJson<F>;

export interface Documents {
  /** explain: why an election ended as it did */
  readonly explanation:
    | ExplanationDocument
    | Told<RaftFact>
    | Told<ZenFact>
    | Told<CuratorFact>
    | Told<RaceFact>
    | Told<KafkaFact>;
  /** diagnose: what is wrong with an ensemble */
  readonly diagnosis: DiagnosisDocument;
  /** compare: the same failure under several protocols */
  readonly comparison: ComparisonDocument;
  /** trace --list: the elections in logs; with --json the list alone */
  readonly elections: ElectionsDocument | ElectionsDocument["elections"];
  /** trace --replay: whether servers did what the protocol would have them do */
  readonly replay: ReplayDocument | Untyped<ReplayDocument>;
  /** quiz: questions about an election */
  readonly quiz: QuizDocument;
  /** learn: all lessons */
  readonly lessons: LessonsDocument;
  /** learn N: one of them */
  readonly lesson: LessonDocument;
  /** rules: the rules of the election, a term, or what is often said and wrong */
  readonly rules: RulesDocument | Untyped<RulesDocument>;
  /** scenarios: the built-in scenarios; with --json the list alone */
  readonly scenarios: ScenariosDocument | ScenariosDocument["scenarios"];
}
