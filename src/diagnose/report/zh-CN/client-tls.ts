/** Sentences about TLS between servers and their clients. */

import { servers } from "../../../locales/zh-CN/grammar.ts";
import type { ClientTls } from "../../model/findings/connections.ts";
import type { clientTlsText as english } from "../en/client-tls.ts";
import { restart } from "./procedures.ts";

function timeText({ ends, begins }: ClientTls): string {
  if (begins) return `要到 ${begins} 才生效`;
  return ends ? `已于 ${ends} 过期` : "不在有效期内";
}

export const clientTlsText: typeof english = {
  what: (sids, tls) => {
    const who = sids.length === 0 ? "服务器" : `${servers(sids)} `;
    const whose = sids.length === 0 ? "服务器" : ` ${servers(sids)} `;
    if (tls.by === "client")
      return `客户端拒绝${whose}的证书${tls.problem === "time" ? `：证书${timeText(tls)}` : ""}。`;
    switch (tls.problem) {
      case "time":
        return `${who}拒绝一些客户端：它们的证书${timeText(tls)}。`;
      case "untrusted":
        return `${who}拒绝一些客户端：不信任它们的证书。`;
      case "name":
        return `${who}拒绝一些客户端：它们的证书属于别的主机名。`;
      case "missing":
        return `${who}拒绝没有出示证书的客户端。`;
      case "version":
        return `客户端与${whose}没有共同的 TLS 版本或加密套件。`;
      default:
        return `客户端与${whose}之间的 TLS 握手失败${tls.reason === null ? "" : `：${tls.reason}`}。`;
    }
  },
  cure: (sids, { by, problem, begins, reason }) => {
    const whose = sids.length === 0 ? "服务器" : ` ${servers(sids)} `;
    if (by === "client" && problem !== "version") {
      if (problem === "time") return `更新${whose}的 ssl.keyStore.location 中的证书，再${restart(sids)}。`;
      return `查看${whose}的 ssl.keyStore.location 中证书的有效期、主机名和签发者（keytool -list -v）：更新证书，或把签发它的 CA 放进这些客户端的信任库（zookeeper.ssl.trustStore.location）。`;
    }
    switch (problem) {
      case "time":
        return begins
          ? "校准所有机器的时钟（NTP）；如果时钟都正确，重新签发证书。"
          : "更新这些客户端的密钥库（zookeeper.ssl.keyStore.location）中的证书，再重新启动客户端。服务器不用改动。";
      case "untrusted":
        return "把签发这些证书的 CA 放进所有服务器的 ssl.trustStore.location，或给这些客户端换上由服务器信任的 CA 签发的证书。";
      case "name":
        return "重新签发证书，把客户端的主机名写入 subject alternative name；或在所有服务器的 zoo.cfg 中去掉 ssl.clientHostnameVerification。";
      case "missing":
        return "给这些客户端配置密钥库（zookeeper.ssl.keyStore.location）。如果不需要客户端证书，在所有服务器上设置 ssl.clientAuth=none。";
      case "version":
        return "比较服务器与客户端的 Java 版本，以及 ssl.protocol、ssl.enabledProtocols 和 ssl.ciphersuites（客户端为 zookeeper.ssl.…）。";
      default:
        return reason === null
          ? "原因在 Exception caught 那一行里：它的级别是 WARN，这份日志没有记录。也可以查看客户端的日志。只建立连接的健康检查也会造成这一条。"
          : "对照检查这些客户端（zookeeper.ssl.*）与服务器（ssl.*）的密钥库和信任库。";
    }
  },
};
