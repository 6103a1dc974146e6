/** Sentences about certificates that servers do not accept from each other. */

import { servers } from "../../../locales/zh-CN/grammar.ts";
import type { Certificate } from "../../model/findings/connections.ts";
import type { certificateText as english } from "../en/certificates.ts";
import { withStanding } from "./common.ts";
import { restart } from "./procedures.ts";

const certificates = (of: readonly number[]) => (of.length === 0 ? "来连接的服务器的证书" : `${servers(of)} 的证书`);

function timeText({ of, ends, begins }: Certificate): string {
  if (begins) return `要到 ${begins} 才生效`;
  if (ends) return of.length > 1 ? `已经过期（最早的在 ${ends}）` : `已于 ${ends} 过期`;
  return "不在有效期内";
}

/** Whether they have the same trouble with each other. */
const isMutual = ({ of, by }: Certificate) => of.length > 1 && by.every((sid) => of.includes(sid));

export const certificateText: typeof english = {
  what: (certificate, problem) => {
    const { of, by } = certificate;
    const who = by.length === 0 ? "其他服务器" : `${servers(by)} `;
    if (problem === "time") {
      const refusal = isMutual(certificate) ? "彼此拒绝" : `被${by.length === 0 ? "" : " "}${who}拒绝`;
      return `${certificates(of)}${timeText(certificate)}，${refusal}。`;
    }
    const whose = isMutual(certificate) ? "对方的证书" : `${of.length === 0 ? "" : " "}${certificates(of)}`;
    if (problem === "untrusted") return `${who}不信任${whose}。`;
    return `${who}拒绝${whose}${problem === "name" ? "：证书属于别的主机名" : ""}。`;
  },
  effect: (out, standing) => {
    if (out.length === 0) return "它们之间的选票会丢失。";
    return standing.left.length === 0
      ? "它们之间的选票会丢失，选不出 Leader。"
      : withStanding(`${servers(out)} 与其他服务器之间的选票会丢失`, standing);
  },
  cure: ({ of, by, ends, begins }, problem) => {
    const whose = of.length === 0 ? "那台服务器" : ` ${servers(of)} `;
    switch (problem) {
      case "time":
        if (begins) return "校准所有机器的时钟（NTP）；如果时钟都正确，重新签发证书。";
        return `${ends ? "" : "查看证书的有效期（keytool -list -v）。"}更新${whose}的 ssl.quorum.keyStore 中的证书，然后${of.length > 1 ? restart(of) : `只重新启动${whose.trimEnd()}`}。`;
      case "name":
        return "重新签发证书，把 server 行中的主机名写入 subject alternative name，并确认反向 DNS 解析得到同样的名字；或设置 ssl.quorum.hostnameVerification=false。";
      case "untrusted":
        return by.length === 1 && of.length > 1
          ? `把签发这些证书的 CA 放进 ${servers(by)} 的 ssl.quorum.trustStore，再重新启动 ${servers(by)}。`
          : `查看证书由谁签发（keytool -list -v）：给${whose}换上由其他服务器信任的 CA 签发的证书，或把那个 CA 放进${by.length === 0 ? "所有服务器" : ` ${servers(by)} `}的 ssl.quorum.trustStore。`;
      default:
        return `在${by.length === 0 ? "连接它的服务器" : ` ${servers(by)} `}的日志中查看原因（NotAfter、Failed to verify host、PKIX path）：证书已过期、属于别的主机名（反向 DNS），或由别的 CA 签发。`;
    }
  },
};
