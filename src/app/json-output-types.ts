/**
 * The types of the JSON documents, keyed by their names in `zk-elect schema`. The build generates the JSON Schemas from
 * these types (`src/build/generate-json-schemas.mjs`), so their comments become user documentation.
 */

import type { DiagnosisDocument } from "../diagnose/report/format-findings.ts";
import type { StatusDocument } from "../ensemble-status/status-json-types.ts";
import type { Fact } from "../protocols/api/protocol-output-interface.ts";
import type { CuratorFact } from "../protocols/curator/explain/explanation-types.ts";
import type { ZenFact } from "../protocols/elasticsearch/explain/explanation-types.ts";
import type { KafkaFact } from "../protocols/kafka-controller/explain/explanation-types.ts";
import type { RaftFact } from "../protocols/raft/explain/explanation-types.ts";
import type { ProtocolExplanationDocument, ProtocolExplanationJson } from "../protocols/shared/explanation-as-json.ts";
import type { RaceFact } from "../protocols/znode-race-election/explain/explanation-types.ts";
import type { ComparisonDocument } from "../render/compare/json.ts";
import type { ElectionsDocument } from "../render/logs/election-list.ts";
import type { ExplanationDocument } from "../zookeeper/api/explanation-as-json.ts";
import type { CheckDocument } from "../zookeeper/model-checking/result-types.ts";
import type { ReplayDocument } from "../zookeeper/views/common/render-log-replay-result.ts";
import type { ScenariosDocument } from "./protocols/builtin-scenario-list-as-json.ts";
import type { QuizDocument } from "./teaching/format-quiz.ts";
import type { LessonDocument, LessonsDocument } from "./teaching/lessons.ts";
import type { RulesDocument } from "./teaching/render-election-rules.ts";

/** A document without `type` and `version`, as `--json` prints it for compatibility with release 0.1. */
type Untyped<T> = Omit<T, "type" | "version">;
type ExplanationOf<F extends Fact> = ProtocolExplanationDocument<F> | ProtocolExplanationJson<F>;

export interface Documents {
  /** The output of explain: why an election ended as it did */
  readonly explanation:
    | ExplanationDocument
    | ExplanationOf<RaftFact>
    | ExplanationOf<ZenFact>
    | ExplanationOf<CuratorFact>
    | ExplanationOf<RaceFact>
    | ExplanationOf<KafkaFact>;
  /** The output of diagnose: the problems found in an ensemble */
  readonly diagnosis: DiagnosisDocument;
  /** The output of status: the state of running servers. With --watch, each line is one document */
  readonly status: StatusDocument;
  /** The output of compare: the same failure under several protocols */
  readonly comparison: ComparisonDocument;
  /** The output of check: what can happen in every order of messages */
  readonly check: CheckDocument;
  /** The output of trace --list: the elections in the logs. With --json, only the array is printed */
  readonly elections: ElectionsDocument | ElectionsDocument["elections"];
  /** The output of trace --replay: whether the logged votes match the election algorithm */
  readonly replay: ReplayDocument | Untyped<ReplayDocument>;
  /** The output of quiz: questions about an election */
  readonly quiz: QuizDocument;
  /** The output of learn: the list of lessons */
  readonly lessons: LessonsDocument;
  /** The output of learn N: one lesson */
  readonly lesson: LessonDocument;
  /** The output of rules: the election rules, a term, or common misunderstandings */
  readonly rules: RulesDocument | Untyped<RulesDocument>;
  /** The output of scenarios: the built-in scenarios. With --json, only the array is printed */
  readonly scenarios: ScenariosDocument | ScenariosDocument["scenarios"];
}
