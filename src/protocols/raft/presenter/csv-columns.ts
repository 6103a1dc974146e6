import { buildCsvColumns } from "../../csv.ts";

/** New columns go last, so that those of zk-elect 0.1 keep their positions. */
export const csvColumns =
  buildCsvColumns(`index action.fail sid from to reason term pre cause lastLogTerm lastLogIndex kind
  content.term content.lastLogTerm content.lastLogIndex was by candidate granted why voterTerm candidateLogTerm
  candidateLogIndex content.asked content.voteGranted votes leader first last entries noop content.prevLogIndex
  content.prevLogTerm content.entries content.leaderCommit content.success content.index content.retry content.vain votedFor`);
