import { shellErrorKeywords } from "../os-messages.ts";
import type { Pattern } from "../records.ts";
import { defineFailure } from "./define.ts";

/** Messages that are logged when a process dies or cannot be launched, and the exceptions below them. */
export const exitErrorPatterns: readonly Pattern[] = [
  // The server exits after a fatal error (ZooKeeperCriticalThread.handleException, ZooKeeperServer.takeSnapshot, and
  // SyncRequestProcessor.run up to 3.4).
  defineFailure("cannot-go-on", ["Severe unrecoverable error"], /^Severe unrecoverable error, (?:exiting|from thread)/),
  // The JVM could not start. This text comes from java, zkServer.sh or a container's entry point, before ZooKeeper's
  // logging begins. Exceptions from ZooKeeper clients do not match.
  defineFailure(
    "no-jvm",
    [
      "Could not find or load main class",
      "during initialization of VM",
      "UnsupportedClassVersionError",
      "insufficient memory for the Java Runtime",
      "JAVA_HOME is not set",
      "JAVA_HOME is incorrectly set",
      "Exception thrown by the agent",
      "JMX connector server communication error",
      'Exception in thread "main" ',
      "Unrecognized VM option",
      "Unrecognized option: ",
      "Invalid maximum heap size",
      "Invalid initial heap size",
      "Could not create the Java Virtual Machine",
      "Could not reserve enough space",
      "JAR manifest missing",
      "pthread_create failed",
      'Cannot invoke "jdk.internal',
      " org.apache.zookeeper.server.quorum.QuorumPeerMain",
    ],
    /^(?:(?:Error: )?Could not find or load main class|错误[:：] ?找不到或无法加载主类|Error occurred during initialization of VM|(?!Caused by).*UnsupportedClassVersionError|There is insufficient memory for the Java Runtime|JAVA_HOME is (?:not|incorrectly) set|(?:Error: )?Exception thrown by the agent|(?:Error: )?JMX connector server communication error|Exception in thread "main" (?=javax?\.|com\.sun\.|sun\.|jdk\.|org\.(?:slf4j|eclipse\.jetty|apache\.(?:log4j|logging|jute|zookeeper\.(?!KeeperException)))|ch\.qos\.|io\.(?:netty|prometheus)\.)|Unrecognized (?:VM )?option|Invalid (?:maximum|initial) heap size|Could not create the Java Virtual Machine|Could not reserve enough space|Error opening zip file or JAR manifest missing|Failed to start thread .*pthread_create failed|java\.lang\.NullPointerException: Cannot invoke "jdk\.internal)/,
  ),
  // A start script failed (shell, Docker, Bitnami, Strimzi, Confluent or HBase). A `grep` error counts only if the path
  // contains `/bin/../`, as in zkServer.sh. Others may come from a command that the user typed.
  defineFailure(
    "script-failed",
    [
      ...Array.from({ length: 9 }, (_, digit) => `: line ${digit + 1}`),
      "sh: not found",
      "sh: command not found",
      " is required",
      "bad interpreter",
      "keytool error: ",
      ": Permission denied",
      ": Operation not permitted",
      ": Input/output error",
      ": Read-only file system",
      ": No space left on device",
      ": No such file or directory",
      "port is already allocated",
      "Ports are not available: ",
      "[Errno 13]",
      "[Errno 28]",
      "[Errno 30]",
      "ERROR ==> ",
      "Error executing '",
      "] FAILED !",
      "Could not find my address: ",
      ": exec format error",
      "exec user process",
      ": no such file or directory",
      ": permission denied",
      "failed to run command",
      "already running as process",
      "ordinal from hostname",
      "name and ordinal of Pod",
      "already in use by container",
      "Thus exiting.",
      "start operation timed out",
      ": Syntax error: ",
      "syntax error near unexpected",
      "Classpath is empty. Please build",
      "Error response from daemon: ",
      "Cannot start service ",
      "FAILED TO START",
      "Could not start ZK at requested port",
      "was unexpected at this time.",
      "is not recognized as an internal",
      ...shellErrorKeywords,
    ],
    /^(?:(?:\S+: )?exec (?:\S+|user process caused): (?:exec format error|no such file or directory|permission denied)|(?:.*\.\.\. ?)?(?:start )?already running as process \d+\.?|nohup: failed to run command .+|No CA found\. Thus exiting\.|F(?:ai|ia)led to (?:extract|parse) .*ordinal .+|The container name "[^"]*(?:zoo|zk)[^"]*" is already in use by container.*|\S*(?:zoo|zk)\S*\.service: start operation timed out.*|(?:\S+: )?(?:\d+: )?\S+: Syntax error: .+|Error response from daemon: (?!No such |manifest |pull access ).+|ERROR: for \S*(?:zoo|zk)\S* +Cannot start service .+|.*[Jj]ava.* was unexpected at this time\.|'"?java"?' is not recognized as an internal.*|(?:java\.io\.IOException: )?Could not start ZK at requested port of .+|Starting zookeeper \.\.\. FAILED TO START|Classpath is empty\. Please build.+|.*(?:zoo|zk).*(?:port is already allocated|Ports are not available: .+)|(?:\S+: )?(?:\d+: )?\S*(?:zk|zoo|entrypoint|start)\S*\.sh: (?:command )?not found|\S*sh: \d+: .+: (?:Permission denied|Read-only file system|No space left on device|No such file or directory)|ZOO[A-Z_]+ is required\.?|(?:\S+: )?\S*sh(?:\^M)?: bad interpreter: .+|(?:\S*env: )['"‘]?\w*sh\\r['"’]?: No such file or directory|keytool error: .+|\[Errno \d+\] .+|ERROR +==> .+|Error executing '.+|Command \[.+\] FAILED !|(?:java\.io\.IOException: )?Could not find my address: .+|(?:[\w.-]+: )?[\w./-]+: line \d+: .+|(?:ls|mkdir|cp|mv|rm|ln|touch|chown|chmod|cat|tee|sed|find|install|ba?sh|sh): .*: (?:Permission denied|Operation not permitted|Read-only file system|No space left on device|Input\/output error)|(?:(?:cp|mv|ln|sed|chown|chmod): |grep: (?=\S+\/bin\/\.\.\/))(?:cannot \w+ |can't \w+ )?['"‘]?\S+\.(?:cfg|properties)['"’]?: No such file or directory)$/,
  ),
  // A `server.N` line is malformed (QuorumPeerConfig.parseProperties, up to 3.4). The server usually then fails to
  // start, with a different error message.
  defineFailure("config-hint", [" does not have the form host:port"], /^\S.* does not have the form host:port/),
  // A start script cannot find the configuration file. This adds detail to the server's own error.
  defineFailure(
    "config-hint",
    [": No such file or directory"],
    /^(?:(?:e?grep|awk|source|\.): |cat: can't open )['"‘]?(?=\/)(?!\S*log(?:4j|back))\S+\.(?:cfg|properties)['"’]?: No such file or directory$/,
  ),
  // A ZooKeeper thread died from an uncaught exception (NIOServerCnxnFactory, ZooKeeperThread.handleException).
  defineFailure(
    "thread-died",
    ["Thread Thread[", "Exception occurred from thread", 'Exception in thread "'],
    /^(?:Thread Thread\[.* died$|Exception occurred from thread |Exception in thread "(?:(?:Worker(?:Receiver|Sender)|QuorumPeer|QuorumConnectionThread)\b|(?:Send|Recv)Worker:|(?:Sync|Process)Thread\b|(?:Commit|(?:Follower|Observer)?Request)Processor:|LearnerHandler-|LearnerCnxAcceptor|ListenerHandler-|NIOServerCxn|SessionTracker|Connn?ectionExpirer|RequestThrottler|Snapshot Thread|ReadOnlyRequestProcessor))/,
  ),
  // The JVM crashed: matches HotSpot's crash report.
  defineFailure(
    "jvm-crashed",
    [") at pc=0x", "Internal Error ("],
    /^#? *(?:SIG[A-Z]+ \(0x[0-9a-f]+\)|Internal Error \().* at pc=|^#? *Internal Error \(/,
  ),
  // The server cannot process a packet or request, for example a commit that is out of order
  // (FollowerZooKeeperServer.commit, Learner.syncWithLeader, CommitProcessor.run, Leader, Learner).
  defineFailure(
    "packet-error",
    ["but next pending txn 0x", "Not able to truncate the log", "Got unexpected packet from leader", ". Exiting"],
    /^(?:Committing zxid .* but next pending txn |Not able to truncate the log|Got unexpected packet from leader|Throttled request .*Exiting)/,
  ),
  // The JVM ran out of memory. The error can appear anywhere in a line.
  defineFailure("out-of-memory", ["OutOfMemoryError"], /\bjava\.lang\.OutOfMemoryError(?:: (?<reason>.+))?/),
  // The disk is full or read-only. This matches the exception itself, because the log message above it may be missing.
  defineFailure(
    "disk-error",
    [": No space left on device", ": Read-only file system"],
    /^(?:Caused by: |Suppressed: )?(?:[a-z]\w*\.)+[A-Z][\w$]*Exception: .*(?:No space left on device|Read-only file system)/,
  ),
  // A "Caused by:" line of a stack trace. If a trace has several, the root cause comes last.
  defineFailure("caused-by", ["Caused by: "], /^Caused by: (?<cause>(?:[\w$]+\.)+[\w$]+(?:: .*)?)$/),
];

/** A new process has failed before ZooKeeper's logging began. Such a line may have no time of its own. */
export const launchErrors: ReadonlySet<string> = new Set(["no-jvm", "script-failed"]);
