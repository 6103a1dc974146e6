import { expect } from "vitest";
import { run } from "../../../../cli/fake-io.ts";
import { sampleEach } from "../../../../support/tiers.ts";
import { finding, testWording } from "../../support/near-misses.ts";

const failure = (host: string, peer: number, second: number) =>
  `2026-03-02 10:00:${second},310 [myid:3] - WARN  [QuorumConnectionThread-[myid=3]-2:QuorumCnxManager@401] - Cannot open channel to ${peer} at election address ${host}/10.244.1.${peer}:3888
java.net.NoRouteToHostException: No route to host
`;

type HostOf = (sid: number) => string;

const logOf = (hostOf: HostOf, peers: readonly number[]) =>
  [10, 30, 50].flatMap((second) => peers.map((peer) => failure(hostOf(peer), peer, second))).join("");

const looking = "2026-03-02 10:00:01,000 [myid:3] - INFO  [QuorumPeer[myid=3]:QuorumPeer@1455] - LOOKING\n";

sampleEach<[string, (hostOf: HostOf) => string]>([
  ["one peer", (hostOf) => logOf(hostOf, [1])],
  ["a quorum", (hostOf) => looking + logOf(hostOf, [1, 2])],
])("without a route to %s, only a machine gets firewall-cmd", async (_, write) => {
  for (const language of ["en", "zh-CN"]) {
    const advise = async (hostOf: HostOf) => {
      const { out } = await run(["diagnose", "-", "--lang", language], { stdin: write(hostOf) });
      return ["firewall-cmd", "kubectl get pods -o wide", "NetworkPolicy"].filter((text) => out.includes(text));
    };
    expect(await advise((sid) => `zk-${sid - 1}.peers.shop.svc`)).toEqual([
      "kubectl get pods -o wide",
      "NetworkPolicy",
    ]);
    expect(await advise((sid) => `zk${sid}.example.org`)).toEqual(["firewall-cmd"]);
  }
});

testWording(
  finding("no-answer", { blocked: true, hosts: ["zk-0.peers.shop.svc"] }),
  ["kubectl get networkpolicy"],
  { hosts: ["zk1.example.org"] },
  { blocked: false },
);
