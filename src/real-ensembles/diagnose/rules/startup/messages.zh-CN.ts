import { advisedRelease } from "../../../../core/messages/advised-release.zh-CN.ts";
import { extractInvalidNumber } from "../../../../core/messages/format-numbers.ts";
import { list, padAfterChinese } from "../../../../core/messages/grammar.zh-CN.ts";
import { type Advice, advice, command, numberSteps } from "../../messages/advice.ts";
import type { Messages } from "../../messages/catalog.ts";
import { chooseStandAloneFix } from "../../messages/data-fix.ts";
import { formatImageServerList, hostsIn, timeOf } from "../../messages/format.ts";
import { abortFixes } from "../../messages/phrases.zh-CN.ts";
import { joinWithNewFolders, repairData } from "../../messages/procedures.zh-CN.ts";
import { start } from "../../messages/steps.zh-CN.ts";
import type { FindingOf } from "../../model/finding.ts";
import type { SettingProblem } from "../../model/finding-types/startup.ts";
import { classifyKeyStoreError, isApacheFolder, parseProcessId } from "../../parse/error-causes.ts";
import { rejectsSecurePort } from "../../parse/startup-errors.ts";
import { messages as bindMessages } from "./cannot-bind.zh-CN.ts";

type StandAlone = FindingOf<"stand-alone">;

function describeChange({ unread, listed, image }: StandAlone): string {
  if (unread?.why === "later") return `确认 ${unread.read} 中现在已有 server 行。`;
  if (unread?.why === "elsewhere")
    return `把 ${unread.file} 中的 server 行写进实际读取的 ${unread.read}，或让启动命令改用 ${unread.file}。`;
  if (unread) return `${unread.read} 已存在时，镜像不会重写该文件。先备份旧文件，再从卷或挂载中删除旧文件。`;
  const hosts = hostsIn(listed);
  if (image?.list) {
    const example = hosts.length > 0 ? `：${formatImageServerList(image.id, hosts)}` : "";
    return `为每个容器设置各自的 ${image.id}（1、2……），并都设置相同的 ${image.list}${example}。`;
  }
  const serverLines = hosts.map((host, at) => `server.${at + 1}=${host}:2888:3888`);
  const lines = hosts.length === 0 ? "相同的 server.N 行" : ` ${list(serverLines)}`;
  return `在每台服务器的 zoo.cfg（zkServer.sh 输出的 Using config 后面的那个文件）中写上${lines}；如果还没有设置，再加上 initLimit=10 和 syncLimit=5。在各台 dataDir 下的 myid 文件中写上自己的编号。`;
}

const standAlone: Messages["stand-alone"] = {
  what: ({ sids, meant, hosts, unread, listed }, names) => {
    if (!meant) return `${names.first(sids)}以单机模式运行。`;
    const who = hosts.length > 0 ? names.machines(sids, hosts) : names.opening(sids);
    const runs = `${who}${sids.length + hosts.length > 1 ? "各自" : ""}以单机模式运行`;
    if (listed) return `${runs}，而客户端配置的地址是 ${list(listed)}。`;
    if (unread?.why === "elsewhere") return `${runs}：实际读取的是 ${unread.read}，server 行却在 ${unread.file} 中。`;
    if (unread?.why === "later") return `${runs}：启动时 ${unread.read} 中还没有 server 行。`;
    if (unread) return `${runs}：${unread.file} 中设置了服务器列表，但实际读取的 ${unread.read} 里没有该列表。`;
    return `${runs}：配置中没有 server 行。`;
  },
  effect: ({ meant, sids, hosts }) => {
    if (!meant) return "没有选举。该服务器一旦故障，服务就会中断。";
    return sids.length + hosts.length > 1
      ? "这些服务器没有组成集群，数据各自独立。"
      : "该服务器不在集群中，数据也与集群无关。";
  },
  fix: (finding, names) => {
    const fix = chooseStandAloneFix(finding);
    if (fix === "none") return "如果本来就是单机，不必处理。";
    const change = describeChange(finding);
    if (fix === "rebuild") return repairData(names, finding, change);
    return advice`如果其余服务器已经组成集群，并且有你要保留的数据，按方案 A 处理；否则按方案 B。\nA：${joinWithNewFolders(names, finding, change)}\nB：${repairData(names, finding, change)}`;
  },
};

const securePortFix =
  "3.10 之前的版本不支持在 server 行中写 TLS 客户端端口：从每个 server 行中删掉第二个分号及其后的内容，改用 secureClientPort 设置该端口。";

const settingFixes: Readonly<Record<SettingProblem, Advice>> = {
  "client-port": `3.5 之前的版本不支持 server 行末尾的客户端端口：去掉 ;2181，改为设置 clientPort，或升级到 ${advisedRelease}。`,
  "no-file": advice`在容器中，挂载到 conf 上的目录或旧的卷会遮住镜像自带的文件：去掉该挂载，或把文件放进去。否则写好该文件（可在 conf 目录中执行 ${command("cp zoo_sample.cfg zoo.cfg")}，再修改），或用现有文件的路径启动。`,
  template: "模板中的变量没有被替换：查看前面的几行，并改正 zoo.cfg。",
  port: "删掉报错那一行中端口号后面的内容。行尾多一个空格也会导致这个错误。",
  line: "每台服务器写一行 server.N=host:2888:3888，所有服务器上都一样。",
  number:
    "在 zoo.cfg 中找到含有该值的那一行，只留下数字：后面不要有括号或注释。带单位的值要先换算：tickTime 和会话超时是毫秒数，initLimit 和 syncLimit 是 tick 数，autopurge.purgeInterval 是整数小时。如果该文件由容器的启动脚本根据环境变量生成，就改正那个变量。",
  addresses:
    "每个 server 行只留一个地址，或为所有服务器加上 JVM 选项 -Dzookeeper.multiAddress.enabled=true（都要是 3.6 及以后的版本）。",
  class: "把含有这个类的 jar 放进 lib（完整的发行包里有），或从 zoo.cfg 中去掉这项设置。",
  folder: advice`要挂载的文件在宿主机上不存在时，Docker 会建一个同名目录。${numberSteps(["在宿主机上删除这个空目录（rmdir）。", "在该目录原来的位置创建同名的配置文件。", "再次创建容器。"])}`,
  unreadable: "让运行 ZooKeeper 的用户能读取该文件（chown、chmod；使用 SELinux 时在卷后面加 :z）。",
  "service-link":
    "Kubernetes 会为每个 Service 设置一些环境变量，其中一个正好与 ZooKeeper 的设置同名。请为 Pod 设置 enableServiceLinks: false，或给 Service 改名。",
  dynamic: "把 server 行移到 dynamicConfigFile 所指的文件中，或从 zoo.cfg 中去掉 dynamicConfigFile。",
  voters: "观察者没有投票权：在所有服务器上加入相同的、不带 :observer 的 server 行，最好有三个。",
  nobody:
    "成员列表是空的。从正在运行的服务器把 server 行复制到 dynamicConfigFile 所指的文件（zoo.cfg.dynamic）中。使用 operator 时，先备份再删除该文件，脚本会重新写入。",
  other: "改正 zoo.cfg。",
};

const imageMismatchFix = ({ image, path }: { readonly image: string; readonly path: string }) => {
  const since = isApacheFolder(path) ? "（3.5.5 及以后的镜像才有这个目录）" : "";
  const which = image === "" ? "" : ` ${image} `;
  const where = path === "" ? "脚本查找的位置" : ` ${path} `;
  return `镜像${which}中${where}没有 ZooKeeper${since}。请使用 chart 或启动脚本自带的镜像标签，或换用与该镜像配套的 chart。还要确认没有存储卷挂载在该目录上。`;
};

function describeSettingError(problem: SettingProblem, reason: string): string {
  if (problem === "port") return `其中有一个端口不是数字（${reason}）`;
  return problem === "number" ? `应该写数字的地方写着 "${extractInvalidNumber(reason)}"` : reason;
}

export const messages = {
  aborted: {
    what: ({ sids, reason }, names) => `${names.first(sids)}启动失败：${reason}。`,
    effect: () => "该服务器没有运行。",
    fix: ({ problem, program, reason, unfit }) => {
      if (unfit) return imageMismatchFix(unfit);
      if (program)
        return advice`进程 ${parseProcessId(reason)} 是 ${program}，不是 ZooKeeper，不要停止该进程。${numberSteps(["删除 dataDir 中的 zookeeper_server.pid，保留其他文件。", "重新启动服务器。"])}`;
      return abortFixes[problem];
    },
  },
  ...bindMessages,
  "empty-dynamic": {
    what: ({ sids, file }, names) =>
      `${file} 是空的，而${padAfterChinese(names.first(sids))}的 server 行要从那里读取。`,
    effect: () => "服务器不知道有哪些成员，无法启动。",
    fix: ({ sids }, names) =>
      advice`从正在提供服务的服务器复制动态配置文件，再${start(names, sids, `启动${names.affected(sids).trimEnd()}`)}。`,
  },
  "invalid-config": {
    what: ({ sids, reason, problem }, names) =>
      `${names.first(sids)}的配置有误：${describeSettingError(problem, reason)}。`,
    effect: () => "该服务器无法启动。",
    fix: ({ problem, reason }) => (rejectsSecurePort(reason) ? securePortFix : settingFixes[problem]),
  },
  "key-store": {
    what: ({ sids, reason }, names) => `${names.first(sids)}无法使用自己的密钥库或信任库：${reason}。`,
    effect: () => "该服务器无法建立 TLS 连接，因而无法启动，或无法与其他服务器通信。",
    fix: ({ reason }) =>
      classifyKeyStoreError(reason) === "nothing-trusted"
        ? advice`信任库中没有 Java 信任的证书，用 ${command("openssl pkcs12 -nokeys")} 生成的信任库就是这样。${numberSteps([advice`在每台服务器上导入 CA 证书：${command("keytool -importcert -alias ca -file ca.crt -keystore TRUSTSTORE")}。`, "逐台重启服务器。"])}`
        : "检查 ssl.quorum.keyStore 和 ssl.quorum.trustStore（客户端用 ssl.keyStore）的路径、密码和类型，以及运行 ZooKeeper 的用户能否读取这些文件。",
  },
  "no-client-port": {
    what: ({ sids }, names) => `${sids.length === 0 ? "" : names.opening(sids)}没有设置客户端端口。`,
    effect: () => "服务器在运行，但没有可供客户端连接的端口。",
    fix: () =>
      "在 zoo.cfg 中设置 clientPort=2181，或在每个 server 行末尾写上 ;2181（Docker 中是 ZOO_SERVERS 里的每台服务器）。",
  },
  "not-started": {
    what: ({ why, script }) =>
      ({
        usage: `没有启动任何服务器：${script} 只显示了用法。`,
        path: `没有启动任何服务器：Windows 无法运行 ${script} 所调用的程序，通常是 java。`,
        unknown: `没有启动任何服务器：shell 找不到 ${script}。`,
      })[why],
    effect: () => "这条命令没有启动进程，所以也没有服务器日志。",
    fix: ({ why, script, call }) => {
      if (why === "path")
        return advice`用 ${command("echo %JAVA_HOME%")} 查看：它必须是 JDK 的路径本身，不带引号，末尾没有空格，也不含 \\bin。修改之后要打开新的命令行窗口。`;
      return why === "unknown"
        ? `进入脚本所在的目录（bin；Kafka 是 bin\\windows），用 .\\${script} 调用。`
        : advice`在命令后面加上要执行的操作：${command(call)}。`;
    },
  },
  "stand-alone": standAlone,
  "start-unfinished": {
    what: ({ sids, since }, names) =>
      `${names.first(sids)}很可能没有完成启动：日志显示在 ${timeOf(since)} 启动，但没有开始选举，而其他日志还在继续。`,
    effect: () => "启动完成之前，该服务器不能投票。",
    fix: ({ sids }, names) =>
      advice`检查${names.affected(sids)}的进程是否还在。如果不在，到控制台输出中查找原因（zookeeper.out、${command("docker logs")}、journalctl）。如果还在，服务器可能仍在加载数据，或在等待磁盘、DNS（${command("jstack PID")}）。`,
  },
} satisfies Partial<Messages>;
