import { servers } from "../../../core/messages/grammar.zh-CN.ts";
import type { FormMessages } from "./messages.en.ts";

export const messages: FormMessages = {
  severalLeaders: (sids) => `${servers(sids)} 都设成了 Leader，但 Leader 只能有一台；请只保留一台`,
  allDown: "所有服务器都已宕机，无法运行；请至少让一台运行",
  missingValues: (field, sids) => `结果取决于 ${servers(sids)} 的 ${field}，请填写`,
  orChooseOff: (reason, sid) => `${reason}。如果 S${sid} 一开始就没有运行，请选择“已宕机或未启动”，这样就不必填写数值`,
  bareHex: (zxid) => `"${zxid}" 不是 zxid；如果是十六进制，请写成 0x${zxid}`,
  point: (zxid, epoch, counter) => `注意：${zxid} 表示 epoch ${epoch} 的第 ${counter} 次写入`,
  sidAsEpoch: ({ text, sid, counter }) =>
    `注意：${text} 表示 epoch ${sid} 的第 ${counter} 次写入；如果想说 S${sid} 的 zxid 是 ${counter}，请只写 ${counter}，其他服务器也一样`,
  tooFew: (running, total, need) => `注意：继续运行的服务器太少（${total} 台中有 ${running} 台），过半需要 ${need} 台`,
};
