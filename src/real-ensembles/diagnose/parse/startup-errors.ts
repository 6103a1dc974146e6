import { parseServerAddress } from "../../../core/formats/containers/server-line.ts";
import type { AbortProblem, SettingProblem } from "../model/finding-types/startup.ts";

const aborts: readonly (readonly [AbortProblem, RegExp])[] = [
  ["agent-port", /Port already in use|agent.*BindException/],
  ["agent", /JAR manifest|javaagent|agent library|Exception thrown by the agent/i],
  ["sources", /main class|加载主类|Classpath is empty/],
  ["old-java", /more recent version of the Java|Unsupported major\.minor version|NoSuchMethodError: '?(?:\S+ )?java\./],
  [
    "no-java",
    /\bjava['"’”]?: (?:No such file|command not found|not found)|JAVA_HOME is (?:not|incorrectly) set|not recognized as an internal/,
  ],
  ["quotes", /was unexpected at this time/],
  ["cgroups", /jdk\.internal\.platform|CgroupInfo|anyController/],
  ["option", /Unrecognized (?:VM )?option|Invalid (?:maximum|initial) heap size|Conflicting collector/i],
  ["shell", /Syntax error: |syntax error near unexpected/],
  ["cpu", /exec format error|cannot execute binary file/i],
  ["script", /exec .*no such file or directory|bad interpreter|(?:\^M|\\r)['"’]?: (?:command not found|No such file)/i],
  ["ordinal", /ordinal/],
  ["running", /already running as process/],
  ["output", /FAILED TO START/],
  ["name-taken", /container name .* already in use/],
  ["daemon", /^(?:Error response from daemon|ERROR: for )/],
  ["supervisor", /start operation timed out/],
  ["authority", /^No CA found/],
  // With several arguments, the server parses the first as its client port (ServerConfig.parse).
  ["arguments", /^(?:\S+: )?For input string: ".*(?:[\\/]|\.(?:cfg|conf|properties))/],
  ["large-id", /Server ID is too large/],
  [
    "variable",
    /\bd?ub ensure |^[A-Z]\w+ is required|unbound variable|parameter (?:null or )?not set|environment variable/,
  ],
  ["program", /(?:\.sh|\/s?bin\/[\w.-]+)['"’”]?: (?:No such file or directory|(?:command )?not found)$/],
  ["missing", /Missing data directory|: line \d+: .*(?:\/|\.\w+): No such file or directory$|\.pid: No such file/],
  ["own-name", /nodename nor servname|UnknownHostException/],
  ["netty", /SSL isn't supported in NIOServerCnxn/],
  ["jars", /NoClassDefFound|ClassNotFound|NoSuchMethod/],
  [
    "kdc",
    /ICMP Port Unreachable|LoginException: (?:.*(?:timed out|Connection refused|No route to host)|Cannot (?:locate|contact).* KDC)/,
  ],
  ["jaas", /LoginException|JAAS|SASL configuration/],
];

export function classifyAbort(reason: string): AbortProblem {
  return aborts.find(([, pattern]) => pattern.test(reason))?.[0] ?? "other";
}

const settings: readonly (readonly [SettingProblem, RegExp])[] = [
  ["client-port", /^For input string: "\d+;/],
  ["no-file", / file is missing$/],
  ["template", /\{\{|\$\{/],
  ["port", /^Address unresolved: /],
  ["addresses", /^Multiple address feature is disabled/],
  ["class", /ClassNotFound/],
  ["folder", /\(Is a directory\)$/],
  ["unreadable", /\(Permission denied\)$/],
  ["service-link", /"tcp:\/\//],
  ["dynamic", / must be in a separate dynamic config file/],
  ["line", /\bdoes not have the form /],
  ["number", /^For input string: "/],
  // QuorumPeerConfig.parseDynamicConfig, or parseProperties before 3.5.
  ["voters", /^Observers w\/o (?:quorum|participants)/],
  ["nobody", /number of participants should be/],
];

/** True if the error quotes a server line that would be valid in 3.10. */
export function rejectsSecurePort(reason: string): boolean {
  const [, value = ""] = /^(\S+) does not have the form /.exec(reason) ?? [];
  return parseServerAddress(value)?.secure !== undefined;
}

export function classifySettingError(reason: string): SettingProblem {
  return settings.find(([, pattern]) => pattern.test(reason))?.[0] ?? "other";
}
