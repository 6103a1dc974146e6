// Advice must work as typed, so it names what it depends on.
import { describe, expect } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach } from "../../../support/tiers.ts";

const probe = `Name:             zk-0
Namespace:        default
Status:           Running
Containers:
  zookeeper:
    Image:          zookeeper:3.9
    State:          Running
    Last State:     Terminated
      Reason:       Error
      Exit Code:    143
    Ready:          False
    Restart Count:  6
Events:
  Type     Reason     Age                From     Message
  ----     ------     ----               ----     -------
  Normal   Killing    2m (x6 over 20m)   kubelet  Container zookeeper failed liveness probe, will be restarted
`;

const service = (sid: number) => `  zk${sid}:\n    image: zookeeper:3.9\n    environment:\n      ZOO_MY_ID: ${sid}\n`;
const standalone = `services:\n${[1, 2, 3].map(service).join("")}`;

const observerLine = "server.1=zk1:2888:3888\nserver.2=zk2:2888:3888\nserver.3=zk3:2888:3888;2181:observer\n";

const cases = [
  [
    ":observer follows the election port",
    "diagnose zoo.cfg",
    ":observer after the election port",
    "选举端口后面加上 :observer",
  ],
  [
    "ruok needs the whitelist",
    "diagnose probe.txt",
    "Add ruok to 4lw.commands.whitelist",
    "把 ruok 加入 4lw.commands.whitelist",
  ],
  [
    "a container may keep its myid file",
    "diagnose compose.yml",
    "Some container images keep an existing myid file",
    "保留已有的 myid 文件",
  ],
  ["a rebuild in Compose needs volumes", "diagnose compose.yml", "has no data volume", "没有数据卷"],
  ["a rebuild needs one member list", "rules rebuild", "all servers list the same members", "所有服务器列出的成员"],
  [
    "a backup without epoch files needs 1000 more",
    "rules rebuild",
    "or if the new folder has none",
    "或者新目录中没有这种文件，改为加 1000",
  ],
  ["an emptied server is no survivor", "rules quorum-gone", "is no survivor", "也不算幸存"],
  ["a group needs a weight", "rules uneven", "Groups of weight 0 do not count", "总权重为 0 的组不计入"],
] as const;

const withoutSpaces = (text: string) => text.replace(/\s/g, "");

describe.each(["en", "zh-CN"])("in %s, the output says that", (language) => {
  sampleEach(cases)("%s", async (_, command, english, chinese) => {
    const files = { "probe.txt": probe, "compose.yml": standalone, "zoo.cfg": observerLine };
    const { out } = await run([...command.split(" "), "--lang", language], { files });
    expect(withoutSpaces(out)).toContain(withoutSpaces(language === "en" ? english : chinese));
  });
});
