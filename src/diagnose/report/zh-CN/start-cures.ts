/** What to do about a process that does not start. */
import type {
  abortCures as englishAborts,
  flawCures as englishFlaws,
  settingCures as englishSettings,
  unfitCure as englishUnfit,
} from "../en/start-cures.ts";
import { nameServers, resyncFromLeader } from "./procedures.ts";

export const settingCures: typeof englishSettings = {
  "client-port": "3.5 之前的版本不认识 server 行末尾的客户端端口：去掉 ;2181，改为设置 clientPort，或使用更新的版本。",
  "no-file":
    "在容器中，挂载到 conf 上的目录或旧的卷会遮住镜像自带的文件：去掉该挂载，或把文件放进去。否则写好该文件（可在 conf 目录中执行 cp zoo_sample.cfg zoo.cfg，再修改），或用现有文件的路径启动。",
  template: "模板中的变量没有被替换：查看前面的几行，并改正 zoo.cfg。",
  port: "查看那一行中端口后面还有什么，并删掉它：行尾多一个空格就会这样。",
  line: "每台服务器写一行 server.N=host:2888:3888，所有服务器上都一样。",
  number:
    "找到写有它的那一行，只留下数字：后面不要有单位、括号或注释。如果该文件由容器的启动脚本根据环境变量生成，就改正那个变量。",
  addresses: "每个 server 行只留一个地址，或在所有服务器上设置 multiAddress.enabled=true（都要是 3.6 及以后的版本）。",
  class: "把含有这个类的 jar 放进 lib（完整的发行包里有），或从 zoo.cfg 中去掉这项设置。",
  folder:
    "要挂载的文件在宿主机上不存在时，Docker 会建一个同名目录：删除这个空目录（rmdir），在那里写好文件，再创建一次容器。",
  unreadable: "让运行 ZooKeeper 的用户能读取该文件（chown、chmod；使用 SELinux 时在卷后面加 :z）。",
  "service-link":
    "Kubernetes 会为每个 Service 设置这样的环境变量，这里正好与一项设置同名：为 Pod 设置 enableServiceLinks: false，或给 Service 改名。",
  dynamic: "把 server 行移到 dynamicConfigFile 所指的文件中，或从 zoo.cfg 中去掉 dynamicConfigFile。",
  voters: "观察者没有投票权：在所有服务器上加入相同的、不带 :observer 的 server 行，最好有三个。",
  nobody:
    "它的成员名单是空的：查看 dynamicConfigFile 所指的文件（zoo.cfg.dynamic），从正在运行的服务器复制 server 行。使用 operator 时，先备份再删除该文件，脚本会重新写入。",
  other: "改正 zoo.cfg，再启动它。",
};

/** 镜像与启动它的脚本不配套。 */
export const unfitCure: typeof englishUnfit = ({ image, path }) => {
  const since = path.includes("apache-zookeeper") ? "（3.5.5 及以后的镜像才有这个目录）" : "";
  return `镜像与启动它的 chart 或脚本不配套：镜像${image === "" ? "" : ` ${image} `}中${path === "" ? "脚本查找的位置" : ` ${path} `}没有 ZooKeeper${since}。把镜像标签改成 chart 自带的那一个，或换用与该镜像同期的 chart。如果有存储卷挂在这个目录上，也会把它遮住。`;
};

export const abortCures: typeof englishAborts = {
  sources: "安装含有程序的包：名称以 -bin.tar.gz 结尾，Kafka 的以 kafka_2 开头。另一个只有源代码。",
  "old-java": "用更新的 Java 启动：设置 JAVA_HOME，并用 java -version 查看版本。",
  "no-java": "安装 Java，或把 JAVA_HOME 设为已有 Java 的目录。",
  jars: "类路径中有别的版本的 jar，或缺少 jar：把完整的发行包（apache-zookeeper-VERSION-bin.tar.gz）解压到一个空目录，或使用官方镜像。",
  kdc: "Kerberos 服务器没有响应：启动它，放行它的 88 端口（UDP 和 TCP），或改正 krb5.conf 中 kdc 的地址。",
  jaas: "检查 JAAS 文件（java.security.auth.login.config）中相应的一节（Server 用于客户端，QuorumServer 和 QuorumLearner 用于服务器之间）：模块、用户和密码，或 keytab 和 principal。",
  cgroups:
    "它的 Java 太旧，不支持那台机器的 cgroup：换用带有新版 Java 的镜像。在此之前可以设置 JAVA_TOOL_OPTIONS=-XX:-UseContainerSupport。",
  option:
    "在 JVM 的选项（SERVER_JVMFLAGS、JVMFLAGS、conf/java.env、KAFKA_OPTS）中改正或去掉它：这个版本的 Java 不接受。",
  agent: "改正 JVM 选项中该 agent（-javaagent）的路径，或去掉它。",
  "agent-port": "给 JMX 或 agent（-javaagent）换一个端口，或不用端口：它已被占用，也许服务器已经在运行。",
  cpu: "使用适合那台机器 CPU（arm64 或 amd64）的镜像：更新的版本，或 docker pull --platform。",
  shell: "直接运行脚本，或用 bash 运行，不要用 sh：它是为 bash 写的。",
  script: "用 Linux 的换行符（LF，不是 CRLF）保存脚本并重新构建镜像，或改正命令的路径。",
  ordinal: "用 StatefulSet 运行它：它的 ID 取自 Pod 名称末尾的数字。",
  arguments:
    "启动时只给 zoo.cfg 的路径：参数多于一个，它就把第一个当作端口。在 Windows 上只运行 zkServer.cmd，后面不加任何内容；只有 zkServer.sh 才认识 start。",
  running:
    "查看那个进程是不是 ZooKeeper 服务器（ps -p PID）。如果不是，删除 dataDir 中的 zookeeper_server.pid，再启动。",
  variable: "为该容器设置它所指的环境变量：compose 文件或 Pod 中的 environment，docker run 的 -e NAME=VALUE。",
  netty:
    "在 zoo.cfg 中设置 serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory，或去掉 secureClientPort。",
  program:
    "该路径的目录不存在，或里面是别的版本：启动脚本与镜像不匹配。改用带明确版本标签的镜像（不要用 latest），并重新拉取；手动启动时改正路径。",
  missing: "创建它所指的目录（mkdir -p），并交给运行 ZooKeeper 的用户。",
  quotes: "JAVA_HOME 不要加引号，路径中也不要有括号：例如用 C:\\PROGRA~2\\Java\\jre8 代替 C:\\Program Files (x86)。",
  output: "查看它的输出末尾（logs/zookeeper-*.out 或 zookeeper.out）：原因写在那里。请把该文件也一起给出。",
  daemon: "解决 Docker 所指的问题（要挂载的路径、命令、网络或端口），再启动容器。",
  "name-taken":
    "启动已有的容器（docker start）。如果要换掉该容器，先备份其中的 dataDir 和 dataLogDir（docker cp），再删除容器（docker rm）。",
  supervisor:
    "改正 systemd 的 unit：用 Type=forking，PIDFile= 与 zkServer.sh start 写的一致（dataDir 中的 zookeeper_server.pid）；或用 Type=simple 和 zkServer.sh start-foreground。",
  "own-name": "把它自己的主机名和那台机器的地址写进 /etc/hosts。",
  "large-id":
    "给它一个更小的 ID：改它的 myid 文件，以及所有服务器上的 server.N；如果没有人需要带 TTL 的节点，也可以去掉 zookeeper.extendedTypesEnabled。",
  authority:
    "它的证书不是由 Pod 中任何一个 CA 证书签发的：在 operator 的日志中查看是否正在更新证书（使用 Strimzi 时，CLUSTER-cluster-ca-cert 和 CLUSTER-zookeeper-nodes 这两个 secret 要相互匹配）。",
  other: "解决那一行所指的问题，再启动它。",
};

export const flawCures: typeof englishFlaws = {
  jars: () => abortCures.jars,
  "old-java": () => abortCures["old-java"],
  "out-of-step": (sids) =>
    `再次启动${nameServers(sids).trimEnd()}，从 Leader 补上缺少的数据。如果又出现同样的错误，${resyncFromLeader(sids)}`,
  bug: (sids) =>
    `重启${nameServers(sids).trimEnd()}。这是 ZooKeeper 的缺陷：如果再次出现，搜索该异常，并使用最新的版本。`,
};
