import type { Server, Timing } from "../../core/scenario/model/cluster.ts";

export const loopback = "127.0.0.1";

export type Member = Pick<Server, "sid" | "role" | "weight" | "group" | "members">;

/** Returns the servers in the zoo.cfg of server `ownerSid`. */
export function listedBy(members: readonly Member[], ownerSid: number): readonly Member[] {
  const list = members.find(({ sid }) => sid === ownerSid)?.members;
  return list ? members.filter(({ sid }) => list.includes(sid)) : members;
}

/** Returns `members` after the servers `sids` have got a new member list. */
export function withList(members: readonly Member[], sids: readonly number[], list: number[]): Member[] {
  return members.map((member) => (sids.includes(member.sid) ? { ...member, members: list } : member));
}

export type Ticks = Pick<Timing, "tickTime" | "initLimit" | "syncLimit">;

/** Short ticks let the servers notice a pause or a partition after 2.5 s. `initLimit` allows for a busy machine. */
export const labTicks: Ticks = { tickTime: 500, initLimit: 20, syncLimit: 5 };

export interface Ports {
  readonly client: number;
  readonly quorum: number;
  readonly election: number;
  /** Unused unless an extra setting enables the AdminServer. */
  readonly admin: number;
  /** Unused unless the caller adds a `secureClientPort` setting. */
  readonly secure: number;
  /** The proxy ports in front of this server. If proxies are enabled, the other servers connect here. */
  readonly proxy: Pick<Ports, "quorum" | "election">;
}

/** Returns a zoo.cfg without its `server`, `group` and `weight` lines. Paths are relative to the server's folder. */
export function buildServerSettings(ports: Ports, { tickTime, initLimit, syncLimit }: Ticks): string[] {
  return [
    `tickTime=${tickTime}`,
    `initLimit=${initLimit}`,
    `syncLimit=${syncLimit}`,
    "dataDir=./data",
    `clientPort=${ports.client}`,
    `clientPortAddress=${loopback}`,
    "admin.enableServer=false",
    `admin.serverAddress=${loopback}`,
    `admin.serverPort=${ports.admin}`,
    "4lw.commands.whitelist=srvr,stat,conf,mntr,ruok",
    "# A local session takes no zxid, so each write takes exactly one.",
    "localSessionsEnabled=true",
    "localSessionsUpgradingEnabled=true",
    "globalOutstandingLimit=100000",
    "# Only processes crash in the lab, so the page cache is as safe as the disk.",
    "forceSync=no",
    "preAllocSize=64",
    "# In 3.8.0, a follower that logs its DIFF too quickly breaks the synchronization (ZOOKEEPER-4685).",
    "flushDelay=300",
    "maxWriteQueuePollTime=100",
  ];
}

export function buildMemberLines(
  members: readonly Member[],
  portsOf: (sid: number) => Pick<Ports, "client" | "quorum" | "election">,
): string[] {
  const servers = members.map(({ sid, role }) => {
    const { quorum, election, client } = portsOf(sid);
    return `server.${sid}=${loopback}:${quorum}:${election}:${role};${loopback}:${client}`;
  });
  const grouped = members.filter(({ role, group }) => role === "participant" && group !== undefined);
  const groups = [...new Set(grouped.map(({ group }) => group))].map((id) => {
    const sids = grouped.filter(({ group }) => group === id).map(({ sid }) => sid);
    return `group.${id}=${sids.join(":")}`;
  });
  const weights = grouped.map(({ sid, weight = 1 }) => `weight.${sid}=${weight}`);
  // Without `standaloneEnabled=false`, an ensemble of one server would skip the election.
  return ["standaloneEnabled=false", ...servers, ...groups, ...weights];
}

/** ZooKeeper's default log layout. */
const layout = "%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n";

/** These send a server's log to standard output. ZooKeeper may use Log4j 1 or Logback. */
export const loggingFiles = {
  "log4j.properties": `log4j.rootLogger=INFO, console
log4j.appender.console=org.apache.log4j.ConsoleAppender
log4j.appender.console.layout=org.apache.log4j.PatternLayout
log4j.appender.console.layout.ConversionPattern=${layout}
`,
  "logback.xml": `<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>${layout}</pattern></encoder>
  </appender>
  <root level="INFO"><appender-ref ref="console"/></root>
</configuration>
`,
};

/** Options of every server's JVM: a small heap, a quick start, and no files outside the server's folder. */
export const jvmOptions = [
  "-Xmx96m",
  "-XX:+UseSerialGC",
  "-XX:TieredStopAtLevel=1",
  "-XX:-UsePerfData",
  "-Djava.io.tmpdir=.",
  "-Djava.net.preferIPv4Stack=true",
  "-Dzookeeper.jmx.log4j.disable=true",
  "-Dlog4j.configuration=file:../log4j.properties",
  "-Dlogback.configurationFile=../logback.xml",
];
