import { advisedRelease } from "../../../../core/messages/advised-release.zh-CN.ts";
import { list } from "../../../../core/messages/grammar.zh-CN.ts";
import { type Advice, advice, command, setting } from "../../messages/advice.ts";
import type { Known, Messages } from "../../messages/catalog.ts";
import { needsSpace } from "../../messages/data-fix.ts";
import type { Names } from "../../messages/names.ts";
import { repetition } from "../../messages/phrases.zh-CN.ts";
import { freeDiskSpace, repairData, restart } from "../../messages/procedures.zh-CN.ts";
import type { FindingOf } from "../../model/finding.ts";
import type { RecoverableError } from "../../model/finding-types/general.ts";

interface MishapMessage {
  readonly what: (who: string, about: string, names: Names) => string;
  readonly effect: string;
  readonly fix: Advice | ((finding: FindingOf<"mishap">, names: Names, known: Known) => Advice);
}

const repairFix = ({ sids }: FindingOf<"mishap">, names: Names) =>
  `磁盘写满可能导致文件不完整。请确认${names.affected(sids)}在正常服务。如果启动失败，带上那次启动的日志再运行一次 diagnose。`;

const shown = (about: string) => (about === "" ? "" : `（${about}）`);

const mishaps: Readonly<Record<RecoverableError, MishapMessage>> = {
  "members-unwritten": {
    what: (who) => `${who}无法写入成员名单（文件 zoo.cfg.dynamic.VERSION）`,
    effect: "该服务器现在使用新的成员名单，但下次启动后又会用旧的。",
    fix: "让运行 ZooKeeper 的用户能写入 zoo.cfg 所在的目录。如果该目录来自 ConfigMap 或是只读的，就在启动时把 zoo.cfg 复制到卷中，并用那个文件启动。",
  },
  "members-stale": {
    what: (who) => `${who}收到的成员名单比它自己的旧`,
    effect: "用旧配置文件重启的服务器，会按过时的成员名单计算过半。",
    fix: ({ sids }, names) =>
      `比较所有服务器的 zoo.cfg.dynamic 文件：文件名末尾的十六进制数最大的那份最新，以 .next 结尾的文件不算。先备份${names.affected(sids)}的旧文件，换成最新的那份。\n然后${restart(names, sids)}。`,
  },
  "epoch-unwritten": {
    what: (who, about) => `${who}无法写入它的纪元（epoch）${shown(about)}`,
    effect: "该服务器无法跟随新的 Leader。",
    fix: ({ sids }, names) =>
      `让运行${names.affected(sids)}的用户能写入 dataDir，并查看磁盘是否已满或只读。\n然后${restart(names, sids)}。`,
  },
  "log-damaged": {
    what: (who) => `${who}有一个事务日志不完整`,
    effect: "该文件的末尾已经丢失。",
    fix: repairFix,
  },
  "snapshot-damaged": {
    what: (who, about) => `${who}有一个快照无法读取${shown(about)}`,
    effect: "该服务器从更早的快照开始恢复。",
    fix: repairFix,
  },
  "init-short": {
    what: (who) => `${who}当选后，虽然有足够的 Follower 连上，却没有在 initLimit 个 tick 内完成同步`,
    effect: "Leader 退位，接着开始下一次选举。",
    fix: advice`在所有服务器上调大 ${setting("initLimit")}，并查看是否快照太大、磁盘或网络太慢。`,
  },
  "syncs-limited": {
    what: (who) => `${who}拒绝了一些跟随者：同时进行同步的跟随者太多`,
    effect: "被拒绝的跟随者会一再重试，直到轮到自己。",
    fix: "逐台启动跟随者，或调大上限（3.5 中是 leader.maxConcurrentSnapshots，3.6 起是 leader.maxConcurrentSnapSyncs 和 leader.maxConcurrentDiffSyncs）。",
  },
  unpurged: {
    what: (who) => `${who}无法删除旧快照和旧日志`,
    effect: "旧的快照和事务日志会占满磁盘。",
    fix: "检查 dataDir 和 dataLogDir（包括其中的 version-2）是否属于运行 ZooKeeper 的用户（chown）。",
  },
  "user-unknown": {
    what: (who, about) => `${who}不认识${about === "" ? "请求认证的用户" : `用户 "${about}"`}`,
    effect: "用这个名字认证的一方会被拒绝。",
    fix: '在该服务器的 JAAS 文件中写入 user_NAME="PASSWORD"：客户端用 Server 一节，服务器之间用 QuorumServer 一节；或在另一方改正用户名。',
  },
  "no-login": {
    what: (who) => `${who}没有配置 SASL 登录，而客户端要用 SASL 认证`,
    effect: "客户端连得上，但无法通过认证。",
    fix: "给该服务器配置含有 Server 一节的 JAAS 文件（-Djava.security.auth.login.config=FILE；使用 Kerberos 时，还要写上 keytab 和 principal zookeeper/HOST），并在 zoo.cfg 中设置 authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider。如果客户端不需要认证，就删掉客户端 JAAS 文件中的 Client 一节。",
  },
  "settings-lost": {
    what: (_, about) => `shell 无法读取${about === "" ? "含有设置的文件" : ` ${about}`}`,
    effect: "服务器照样启动，但其中的设置（例如堆大小）没有生效。",
    fix: ({ sids }, names) =>
      `改正报错的那一行，或前面的某一行：含空格的值要用成对的引号括起来，= 两边不能有空格。\n然后${restart(names, sids)}。`,
  },
  "keys-unread": {
    what: (who) => `${who}无法读取密钥库或信任库`,
    effect: "如果服务器之前加载过 TLS 密钥，会继续使用，下次重启后 TLS 连接才会失败；否则 TLS 连接现在就会失败。",
    fix: "检查最近改过的那个文件的路径、密码和类型（服务器之间是 ssl.quorum.keyStore 和 ssl.quorum.trustStore，客户端是 ssl.keyStore 和 ssl.trustStore），以及运行 ZooKeeper 的用户能否读取。更换时先在旁边写好新文件，再改名（mv），以免读到只写了一半的文件。",
  },
  "keys-unwatched": {
    what: (who) => `${who}无法检测密钥库或信任库的更改`,
    effect: "该服务器继续使用旧证书，过期了也不换。",
    fix: ({ sids }, names) =>
      `确认密钥库和信任库所在的目录存在，并且运行 ZooKeeper 的用户能读取该目录。\n然后${restart(names, sids)}。`,
  },
  "auth-unloaded": {
    what: (who, about) => `${who}无法加载客户端认证所用的类${about === "" ? "" : ` ${about}`}`,
    effect: "该服务器照样启动，但会拒绝用这种方式认证的客户端。",
    fix: "把该类的 jar 及其依赖放入每台服务器的 lib 目录，或改正类名（zoo.cfg 中的 authProvider.N）。\n然后逐台重启服务器。",
  },
  "auth-refused": {
    what: (who, about) => `${who}拒绝了${about === "" ? "" : `用 "${about}" 方式`}认证的客户端`,
    effect: "客户端收到 AuthFailed，连接被断开。",
    fix: "检查客户端给出的用户名和密码。如果服务器不支持这种认证方式，就在所有服务器的 zoo.cfg 中用 authProvider.N 配置对应的类，或让客户端改用其他方式。",
  },
  "ensemble-strange": {
    what: (who, about) => `${who}有客户端要连接的是另一个集群${about === "" ? "" : ` "${about}"`}`,
    effect: "这些客户端会被拒绝。",
    fix: "改正这些客户端连接串中的服务器；如果连接串没错，就改正服务器上的 zookeeper.ensembleAuthName。",
  },
  "log-uncut": {
    what: (who, about) => `${who}无法删除${about === "" ? "一个事务日志" : ` ${about}`}，其中有 Leader 已丢弃的事务`,
    effect: "重启后，该服务器会重新加载这些已丢弃的事务，数据将与其他服务器不同。",
    fix: (finding, names) => repairData(names, finding, "把 dataLogDir 的属主改为运行 ZooKeeper 的用户（chown）。"),
  },
  "log-short": {
    what: (who) => `${who}的事务日志中，最后一个事务早于最新的快照`,
    effect: "事务日志丢失或被移走，或者写日志时进程被杀。该服务器的数据可能与其他服务器不同。",
    fix: (finding, names) =>
      advice`先检查${names.affected(finding.sids)}的 dataLogDir 是否还是原来的目录。无论结果如何，都要再执行下面的步骤。${repairData(names, finding)}`,
  },
  "proposal-missed": {
    what: (who) => `${who}缺少一个 Leader 已提交的事务`,
    effect: "该服务器的数据可能与其他服务器不同，其客户端可能读到旧值。",
    fix: (finding, names, { mayHave }) =>
      mayHave("ignores-missed-proposal")
        ? advice`${repairData(names, finding)}\n之后，请逐台把所有服务器升级到 ${advisedRelease}。3.9.4 之前的版本漏掉事务后会继续运行。`
        : repairData(names, finding),
  },
  "snapshots-skipped": {
    what: (who) => `该写下一个快照时，${who}还没有写完上一个`,
    effect: "该服务器跳过这个快照；事务日志越来越大，下次启动也更慢。",
    fix: "换用更快的磁盘，或让 dataLogDir 独占一块盘。要降低写快照的频率，可以调大 snapCount。",
  },
  "quota-exceeded": {
    what: (who, about) => `${who}有客户端${about === "" ? "" : `在 ${about} 下`}写入的内容超过了配额`,
    effect: "如果是硬限制并且启用了配额检查，这些写入会失败。",
    fix: "查出是哪个客户端在写入设有配额的 znode，或调大配额（在 zkCli.sh 中用 setquota）。",
  },
  "vote-unread": {
    what: (who, about, names) =>
      `${who}无法读取${about === "" ? "另一台服务器" : names.affected([Number(about)])}在选举中发来的消息`,
    effect: "这些选票不会计入。",
    fix: "检查两台服务器的版本是否相同，以及中间是否有程序改动了消息内容。",
  },
  "answer-misread": {
    what: (who, about) => `${who}有客户端使用 3.4 之前的协议${shown(about)}`,
    effect: "ZooKeeper 3.9.0 到 3.9.2 给它们的应答多一个字节：有些客户端很可能因此断开，并一再重连。",
    fix: `把服务器升级到 ${advisedRelease}，或者升级这些客户端。`,
  },
  "login-ended": {
    what: (who) => `${who}无法更新它的 Kerberos 票据`,
    effect: "票据过期后，与该服务器之间的 SASL 认证都会失败。",
    fix: ({ sids }, names) =>
      `检查该服务器能否连上 KDC（用其 keytab 运行 kinit）、两边的时钟是否一致，以及使用的是 keytab（JAAS 文件中 useKeyTab=true）而不只是票据缓存。\n然后${restart(names, sids)}。`,
  },
  "learner-strange": {
    what: (who) => `${who}的 quorum 端口有程序在连接，但不是要跟随它的服务器`,
    effect: "连接被断开。",
    fix: "查出是谁在连接：健康检查、端口扫描，或版本太旧的服务器。",
  },
};

export const messages = {
  harmless: {
    what: ({ sids, what }, names) =>
      ({
        "hang-up": `${sids.length === 0 ? "" : `${names.subject(sids)}的`}客户端没有关闭会话就断开了连接。`,
        refusal: "这种 KeeperException 是给客户端的正常应答，例如节点已经存在或不存在。",
        expiry: "有客户端的会话过期了：这些客户端在会话超时时间内没有发送任何消息。",
        command: "有程序连接后没有建立会话。健康检查（ruok、srvr 或端口检查）通常如此。",
        early: "有些服务器连不上，很可能是当时还没有启动。每台服务器一启动就会连接所有其他服务器。",
        admin: `${names.opening(sids)}没有 AdminServer：它没能启动，通常是端口已被占用。`,
      })[what],
    effect: ({ what }) => {
      if (what === "expiry") return "这些客户端的临时节点会被删除；服务器不受影响。";
      if (what === "early") return "只要这些服务器随后启动，就没有影响：它们会主动连接。";
      return what === "admin"
        ? "选举和客户端都不受影响，只是无法使用 AdminServer 的 HTTP 命令。"
        : "服务器和其他客户端都不受影响。";
    },
    fix: ({ what }) =>
      ({
        "hang-up": "可以忽略这些日志。程序结束时应关闭自己的客户端；只测试端口通不通的健康检查也会留下这样的行。",
        refusal: "可以忽略这些日志，除非客户端自己报错。",
        expiry:
          "如果这些客户端已经结束，可以忽略这些日志。如果还在运行，检查那里有没有长时间停顿（GC）、网络是否太慢，或调大会话超时。",
        command: "可以忽略这些日志。",
        early: advice`如果所有服务器后来都已启动，可以忽略这些日志；在每台上运行 ${command("zkServer.sh status")} 就能看到。`,
        admin:
          "可以忽略这个错误。需要 AdminServer 时，把 admin.serverPort 设为空闲的端口；不需要时，设置 admin.enableServer=false，日志就不再报错。",
      })[what],
  },
  "log-copy": {
    what: ({ files }) => `有日志给了两份：${list(files.map(({ file, of: other }) => `${file} 与 ${other} 相同`))}。`,
    effect: () => "重复的内容只算一次。",
    fix: () => "重复的那份可以不提供。",
  },
  mishap: {
    what: ({ sids, what, about, reason }, names) =>
      `${mishaps[what].what(names.first(sids), about, names)}${reason === null ? "" : `：${reason}`}。`,
    effect: ({ what }) => mishaps[what].effect,
    fix: (finding, names, known) => {
      if (needsSpace(finding)) return freeDiskSpace(names, finding.sids);
      const { fix } = mishaps[finding.what];
      return typeof fix === "function" ? fix(finding, names, known) : fix;
    },
  },
  "other-times": {
    what: ({ spans }, names) =>
      `各份日志没有共同的时间段：${list(spans.map(({ sid, from, to }) => `${names.of(sid)} 为 ${from} 至 ${to}`))}。`,
    effect: () => "这些日志的时间段不重叠，无法相互对照。",
    fix: () => "请给出所有服务器在同一时间段的日志。",
  },
  "unknown-error": {
    what: (finding, names) => {
      const { sids, said, reason, repeats } = finding;
      return repeats
        ? `${names.first(sids)}反复记录同一个异常（${repetition(finding)}）：${reason ?? said}。`
        : `${names.first(sids)}记录了一个本工具不认识的错误：${reason ?? said}。`;
    },
    effect: ({ serves, repeats }) => {
      if (repeats) return "该异常每次都会打断选举，或打断 Leader 与跟随者之间的通信。本工具不知道其原因。";
      return serves
        ? "该服务器仍在运行，但引发该错误的操作可能已经失败。"
        : "日志中看不到 Leader，原因可能就是这个错误。";
    },
    fix: () => "查看引用的日志行下面的堆栈，并搜索该错误的文本。",
  },
} satisfies Partial<Messages>;
