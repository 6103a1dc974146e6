/** The rules that match a user's question to an FAQ entry. */
import type { RulesMessages } from "../../locales/en/rules.ts";
import type { MythId } from "../content/myths.ts";

export type QuestionId = keyof RulesMessages["questions"];
export type MisunderstandingId = keyof RulesMessages["misunderstandings"];

/** A reference to content that answers a question: a common question, a misconception, or glossary terms. */
export type FaqEntry =
  | { readonly question: QuestionId }
  | { readonly misunderstanding: MisunderstandingId }
  | { readonly myth: MythId }
  /** Glossary terms. If `question` is set, its answer is printed before them. */
  | { readonly terms: readonly string[]; readonly question?: QuestionId };

/**
 * An FAQ entry with the patterns of the questions that it answers. Patterns consist of word categories, such as `why`
 * or `fails`. Each category is a key in every language's `faq.ts`, or the id of a glossary term.
 */
interface Answer {
  readonly entry: FaqEntry;
  /**
   * Alternative patterns for the question. For example, "why|purpose majority" requires a word that means `why` or
   * `purpose`, and a word that means `majority`.
   */
  readonly asked: readonly string[];
  /**
   * Further word categories that the question may contain, separated by spaces. Any other word prevents a match, except
   * neutral ones such as "how".
   */
  readonly besides?: string;
}

export const faqAnswers: readonly Answer[] = [
  {
    entry: { question: "majority" },
    asked: ["why|purpose majority", "howMany vote|tally", "majority split-brain"],
    besides: "prevents handles works election elects leader vote needs data commit acts joins least not",
  },
  {
    entry: { myth: "second-to-start" },
    asked: ["nth", "nth leader|elects"],
    besides: "leader elects election when why who handles",
  },
  {
    entry: { myth: "two-at-least" },
    asked: ["few server", "least howMany server", "least howMany ensemble", "least server"],
    besides: "howMany acts election when purpose",
  },
  {
    entry: { question: "odd" },
    asked: ["odd", "howMany server|ensemble"],
    besides: "why howMany differ least most purpose election works acts not joins",
  },
  {
    entry: { question: "split-brain" },
    asked: ["howMany leader", "why|when split-brain", "former leader data|works", "partition former leader data|works"],
    besides: "partition same when works handles elects joins",
  },
  {
    entry: { question: "service" },
    asked: ["fails", "fails howMany", "works|acts loses", "works|acts howMany", "works least howMany"],
    besides: "loses acts works howMany handles prevents when leader follower data least most majority",
  },
  {
    entry: { question: "when" },
    asked: [
      "who when election",
      "when election|elects|recovery|looking",
      "fails election|elects|recovery leader|follower|server",
    ],
    besides: "who leader follower fails Zab recovery elects election handles returns",
  },
  {
    entry: { question: "duration" },
    asked: ["howLong", "howLong election|elects|recovery|fails"],
    besides: "leader when acts howMany election elects recovery fails returns works data",
  },
  {
    entry: { question: "why-leader" },
    asked: ["why leader", "why election", "purpose election", "why few leader", "why few leader not"],
    besides: "leader election purpose only when",
  },
  {
    entry: { question: "winner" },
    asked: [
      ...["why elects", "why leader not|howMany", "who leader|elects|election"],
      ...["same zxid|vote|epoch|data"],
    ],
    besides: "who leader election elects not howMany when fails handles works acts zxid vote",
  },
  {
    entry: { question: "epoch-use" },
    asked: ["why|purpose epoch"],
    besides: "leader election purpose zxid",
  },
  {
    entry: { question: "kept" },
    asked: ["keeps leader|data|zxid", "uncommitted"],
    besides: "leader data zxid handles prevents broadcast elects fails when",
  },
  {
    entry: { question: "disks" },
    asked: ["loses data|zxid|commit"],
    besides: "data commit when handles prevents leader fails election elects",
  },
  {
    entry: { misunderstanding: "lowest-znode" },
    asked: ["least znode"],
    besides: "leader elects election who howMany",
  },
  {
    entry: { misunderstanding: "largest-sid" },
    asked: ["most sid", "most sid elects|leader"],
    besides: "leader elects election why",
  },
  {
    entry: { misunderstanding: "late-takeover" },
    asked: ["leader returns", "late elects|leader|election", "late most data|zxid|sid"],
    besides: "leader elects election who when fails handles works acts not joins most zxid sid data",
  },
  {
    entry: { question: "older" },
    asked: ["least zxid|data elects|leader", "least data|zxid server elects|leader"],
    besides: "elects election leader follower when why sid epoch handles not",
  },
  {
    entry: { question: "choose" },
    asked: ["assigns leader", "assigns elects leader", "assigns who leader"],
    besides: "who elects election leader when most least sid same",
  },
  {
    entry: { question: "who-leads" },
    asked: ["leadsNow", "looksUp leadsNow", "looksUp leader", "looksUp who leader", "looksUp state|role"],
    besides: "who leader follower finds state role elects notices when",
  },
  {
    entry: { question: "requests" },
    asked: [
      "follower|observer reads|data",
      "follower|observer handles reads|data",
      "request follower|leader|who handles",
      "request follower",
      "data leader only",
      "request leader only",
    ],
    besides: "request clients handles leader joins reads data when acts works not who howMany follower observer finds",
  },
  {
    entry: { question: "more-servers" },
    asked: [
      "late|howMany|changes|more server speed",
      "more server",
      "more speed",
      "more data speed",
      "more server reads|data",
      "why not more server",
    ],
    besides: "data reads handles late changes clients request howMany most election elects why not when works",
  },
  {
    entry: { terms: ["observer"] },
    asked: [
      "observer speed",
      "observer data|commit speed",
      "observer howLong data",
      "observer joins|handles data|commit|majority",
    ],
    besides: "data commit why majority joins speed reads handles howLong vote",
  },
  {
    entry: { question: "two-sites" },
    asked: ["sites", "sites works|acts|fails|needs|handles", "sites howMany"],
    besides:
      "howMany few fails acts works handles leader election elects partition split-brain late prevents when why majority",
  },
  {
    entry: { question: "grow" },
    asked: ["grows", "late server how", "late how joins server|ensemble", "grows server|ensemble"],
    besides: "late joins changes howMany when handles works acts few more not ends leader data",
  },
  {
    entry: { question: "uneven" },
    asked: [
      "howMany observer|weight|groups fails|works|needs|majority|tally|acts|commit",
      "majority observer|weight|groups",
      "observer fails",
    ],
    besides: "handles more grows howMany fails works acts election elects leader vote participant when least",
  },
  {
    entry: { question: "same-id" },
    asked: ["same sid", "same sid howMany server", "same sid server handles"],
    besides: "howMany few handles when not ties works acts joins",
  },
  {
    entry: { terms: ["broadcast"] },
    asked: ["how data commit", "how data broadcast"],
    besides: "leader follower when",
  },
  {
    entry: { question: "first-start" },
    asked: ["firstStart election|elects differ", "firstStart differ", "firstStart election|elects"],
    besides: "leader late who and when fails returns not",
  },
  {
    entry: { question: "epoch-change" },
    asked: ["changes epoch|peerEpoch|currentEpoch|acceptedEpoch", "when epoch"],
    besides: "when why leader election elects who howMany handles purpose",
  },
  {
    entry: { question: "tie" },
    asked: ["ties", "ties handles|vote|prevents", "ties election|elects"],
    besides: "handles vote election elects leader prevents howMany when same joins candidate who why",
  },
  {
    entry: { question: "during" },
    asked: [
      "during election fails",
      "during election fails leader|server|follower",
      "during fails leader|server|follower|howMany",
    ],
    besides: "during handles when leader follower server election elects recovery who howMany former",
  },
  {
    entry: { question: "noticed" },
    asked: ["notices fails", "notices fails leader"],
    besides: "leader follower who when finds recovery handles",
  },
  {
    entry: { question: "for-clients" },
    asked: [
      "clients finds|notices leader",
      "clients handles",
      "clients election|elects|fails handles",
      "clients fails|election finds",
      "session election|elects|recovery",
    ],
    besides:
      "leader election elects fails when who during recovery handles session changes loses finds notices returns",
  },
  {
    entry: { question: "consistency" },
    asked: ["consistent", "consistent reads|data"],
    besides: "reads data most prevents partition why and clients follower handles when",
  },
  {
    entry: { question: "why-leader" },
    asked: ["how data|commit|broadcast sequence", "sequence", "sequence Zab"],
    besides: "data prevents keeps leader broadcast commit why partition consistent joins",
  },
  {
    entry: { terms: ["Zab"], question: "zab-paxos" },
    asked: ["paxos", "Zab paxos"],
    besides: "Zab why not election leader elects differ purpose",
  },
  {
    entry: { terms: ["pk"] },
    asked: ["order zxid|sid|epoch|vote", "order election|elects|leader", "order who", "pk handles"],
    besides:
      "why who zxid sid epoch vote election elects leader differ when most least purpose peerEpoch electionEpoch not same",
  },
  {
    entry: { terms: ["zxid"] },
    asked: ["parts zxid"],
    besides: "why epoch howMany purpose differ most least",
  },
  {
    entry: { terms: ["discovery", "synchronization", "broadcast"] },
    asked: ["afterwards", "afterwards handles|needs|purpose"],
    besides: "leader handles purpose acts elects election follower when",
  },
  {
    entry: { myth: "majority-ends-it" },
    asked: ["ends election|elects|vote"],
    besides: "when leader vote majority who howLong",
  },
  {
    entry: { terms: ["finalizeWait"] },
    asked: ["finalizeWait why|howLong"],
    besides: "majority vote election howMany",
  },
  { entry: { terms: ["ports"] }, asked: ["ports howMany|why|differ"], besides: "purpose howMany" },
  { entry: { terms: ["pk"] }, asked: ["changes vote", "pk when|why"], besides: "when why handles" },
  { entry: { terms: ["participant"] }, asked: ["who vote", "who vote election"], besides: "joins election" },
  {
    entry: { myth: "newest-for-speed" },
    asked: ["why most zxid|data", "why zxid elects"],
    besides: "leader election elects vote data",
  },
  {
    entry: { myth: "read-only" },
    asked: ["reads", "works|fails election|looking", "during works|reads|data", "not leader reads|works"],
    besides: "elects election when data works looking handles clients request during fails leader follower observer",
  },
  {
    entry: { terms: ["election"] },
    asked: [
      "how elects leader",
      "how fails elects|election leader",
      "how|what fails elects|election",
      "how|what elects vote",
    ],
    besides: "howMany when leader election vote fails",
  },
  {
    entry: { terms: ["observer"] },
    asked: ["why observer", "observer vote|election|elects|leader|majority"],
    besides: "joins vote election elects leader majority tally",
  },
  { entry: { terms: ["partition"] }, asked: ["partition handles"], besides: "when works differ" },
  { entry: { terms: ["session"] }, asked: ["session ends|loses|fails"], besides: "handles when" },
  {
    entry: { terms: ["split-brain"] },
    asked: ["split-brain prevents|handles", "majority split-brain prevents"],
    besides: "handles why leader majority",
  },
  { entry: { terms: ["herd-effect"] }, asked: ["herd-effect prevents"], besides: "handles" },
];
