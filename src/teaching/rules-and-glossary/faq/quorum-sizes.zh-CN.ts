import type { QuorumAnswerMessages, QuorumCounts } from "./quorum-sizes.en.ts";

export const messages: QuorumAnswerMessages = {
  describe(counts) {
    const { servers, needed, mayFail, failed, isSought } = counts;
    if (failed !== undefined) return afterFailures(counts, failed);
    if (isSought) {
      return {
        answer: `需要 ${servers} 台服务器，才容许宕机 ${mayFail} 台`,
        why: `即 2 × ${mayFail} + 1：剩下的 ${needed} 台仍然过半。`,
      };
    }
    if (servers === 1) return { answer: "一台服务器可以单独工作", why: "它宕机，就没有服务。" };
    if (servers === 2) {
      return {
        answer: "两台服务器可以工作，但一台也不能宕机",
        why: "两台都在才算过半，所以并不比一台安全；三台才容许宕机一台。",
      };
    }
    const fewer = servers % 2 === 0 ? `只用 ${servers - 1} 台，同样容许宕机 ${mayFail} 台。` : "";
    return {
      answer: `${servers} 台服务器中须有 ${needed} 台在运行，最多容许宕机 ${mayFail} 台`,
      why: `要有过半的服务器在运行，并投给同一个 Leader；观察者不算。${fewer}`,
    };
  },
};

function afterFailures({ servers, needed, mayFail }: QuorumCounts, failed: number) {
  const why = `还剩 ${servers - failed} 台，需要 ${needed} 台（${servers} 台的过半）。`;
  return failed <= mayFail
    ? { answer: `${servers} 台中宕机 ${failed} 台，其余的继续服务`, why }
    : { answer: `${servers} 台中宕机 ${failed} 台，选不出 Leader，没有服务`, why };
}
