import { advisedRelease } from "../../../../core/messages/advised-release.en.ts";
import { list, pluralForm } from "../../../../core/messages/grammar.en.ts";
import { type Advice, advice, command, setting } from "../../messages/advice.ts";
import type { Known, Messages } from "../../messages/catalog.ts";
import { needsSpace } from "../../messages/data-fix.ts";
import type { Names } from "../../messages/names.ts";
import { repetition, verb } from "../../messages/phrases.en.ts";
import { freeDiskSpace, repairData } from "../../messages/procedures.en.ts";
import { launch, restart, restartEach, restartInTurn } from "../../messages/steps.en.ts";
import type { FindingOf } from "../../model/finding.ts";
import type { RecoverableError } from "../../model/finding-types/general.ts";

interface MishapDetails {
  /** The server's name at the start of the sentence. */
  readonly who: string;
  /** The server's name within the sentence. */
  readonly whom: string;
  /** What the logged error names, such as a file, a user or a Java class, or "". */
  readonly about: string;
}

interface MishapMessage {
  readonly what: (details: MishapDetails, names: Names) => string;
  readonly effect: string;
  readonly fix: Advice | ((finding: FindingOf<"mishap">, names: Names, known: Known) => Advice);
}

const repairFix = ({ sids }: FindingOf<"mishap">, names: Names) =>
  `A full disk can truncate files. Check that ${names.affected(sids)} ${verb(sids, "serves", "serve")} clients. If a start fails, run diagnose again with the log of that start.`;

const mishaps: Readonly<Record<RecoverableError, MishapMessage>> = {
  "members-unwritten": {
    what: ({ who }) => `${who} cannot write its member list (the file zoo.cfg.dynamic.VERSION)`,
    effect: "The server uses the new member list now, but will use the old member list again after a restart.",
    fix: advice`Give the ZooKeeper user write access to the folder of zoo.cfg. If that folder is read-only or comes from a ConfigMap, copy zoo.cfg to a volume at startup, and ${launch("start the server")} with the copy.`,
  },
  "members-stale": {
    what: ({ who }) => `${who} received a member list that is older than its own list`,
    effect:
      "A server that restarted with old configuration files uses an outdated member list to decide which servers form a quorum.",
    fix: ({ sids }, names) =>
      advice`Look on all servers for the newest zoo.cfg.dynamic file: its name ends in the highest hexadecimal number. Ignore a file that ends in .next. On ${names.affected(sids)}, back up the old file, and then replace the old file with the newest file.\nThen ${restart(names, sids)}.`,
  },
  "epoch-unwritten": {
    what: ({ who, about }) => `${who} cannot save its epoch number to disk${about === "" ? "" : ` (${about})`}`,
    effect: "The server cannot follow a new leader.",
    fix: ({ sids }, names) =>
      advice`Give the user that runs ${names.affected(sids)} write access to dataDir, and check whether that disk is full or read-only.\nThen ${restart(names, sids)}.`,
  },
  "log-damaged": {
    what: ({ whom }) => `A transaction log of ${whom} is truncated`,
    effect: "The end of the transaction log is lost.",
    fix: repairFix,
  },
  "snapshot-damaged": {
    what: ({ who, about }) => `${who} cannot read a snapshot${about === "" ? "" : ` (${about})`}`,
    effect: "The server skips the unreadable snapshot, and loads its data from an older snapshot.",
    fix: repairFix,
  },
  "init-short": {
    what: ({ who }) =>
      `${who} was elected, and enough followers connected. However, the followers did not synchronize within the initLimit timeout`,
    effect: "The leader steps down, and a new election begins.",
    fix: advice`Raise ${setting("initLimit")} on all servers, and check for a large snapshot, a slow disk or a slow network.`,
  },
  "syncs-limited": {
    what: ({ who }) => `${who} rejects followers, because too many followers are synchronizing at once`,
    effect: "The rejected followers retry until the leader accepts them.",
    fix: advice`${launch("Start the followers")} one at a time, or let more followers synchronize at once. In ZooKeeper 3.5, raise leader.maxConcurrentSnapshots. From 3.6, raise leader.maxConcurrentSnapSyncs and leader.maxConcurrentDiffSyncs.`,
  },
  unpurged: {
    what: ({ who }) => `${who} cannot remove old snapshots and logs`,
    effect: "Old snapshots and transaction logs will fill the disk.",
    fix: "Check that dataDir, dataLogDir and their version-2 folders belong to the user that runs ZooKeeper (chown).",
  },
  "user-unknown": {
    what: ({ who, about }) =>
      `${who} does not know the user ${about === "" ? "in an authentication request" : `"${about}"`}`,
    effect: "Connections that authenticate as this user are rejected.",
    fix: 'Add user_NAME="PASSWORD" to the JAAS file of the server. Use the Server section if the user is a client, or the QuorumServer section if the user is another server. Or correct the user name on the client or server that connects.',
  },
  "no-login": {
    what: ({ who }) => `${who} has no SASL login configured, but clients try to authenticate with SASL`,
    effect: "The clients can connect, but cannot authenticate.",
    fix: "Give the server a JAAS file with a Server section (-Djava.security.auth.login.config=FILE). For Kerberos, include the keytab and the principal zookeeper/HOST. Set authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider in zoo.cfg. If clients do not need to authenticate, remove the Client section from their JAAS files.",
  },
  "settings-lost": {
    what: ({ about }) => `The shell cannot read ${about === "" ? "a settings file" : about}`,
    effect: "The server starts without the settings from the unreadable file, such as the heap size.",
    fix: ({ sids }, names) =>
      advice`In the settings file, correct the line that the error names. The mistake may also be in an earlier line. Quote values that contain spaces, and put no spaces around =.\nThen ${restart(names, sids)}.`,
  },
  "keys-unread": {
    what: ({ who }) => `${who} cannot read a key store or trust store`,
    effect:
      "If the server loaded its TLS keys earlier, it keeps using them, and TLS connections will fail after the next restart. Otherwise, TLS connections already fail now.",
    fix: "Check the path, password, type and permissions of the store that was changed last. Connections between servers use ssl.quorum.keyStore and ssl.quorum.trustStore. Client connections use ssl.keyStore and ssl.trustStore. To replace a store safely, write a new file first, and then rename that file to the old name (mv).",
  },
  "keys-unwatched": {
    what: ({ who }) => `${who} cannot detect changes to its key store or trust store`,
    effect: "The server keeps using its old certificate, even after the certificate expires.",
    fix: ({ sids }, names) =>
      advice`Check that the folder of the key store and trust store exists, and that the ZooKeeper user can read that folder.\nThen ${restart(names, sids)}.`,
  },
  "auth-unloaded": {
    what: ({ who, about }) =>
      `${who} cannot load ${about ? `the authentication provider ${about}` : "an authentication provider"}`,
    effect:
      "The server starts without the authentication provider, and rejects clients that use the provider's authentication scheme.",
    fix: advice`Put the provider's jar and its dependencies in the lib folder of every server, or correct the class name (authProvider.N in zoo.cfg).\nThen ${restartInTurn()}.`,
  },
  "auth-refused": {
    what: ({ who, about }) =>
      `${who} rejects clients that try to authenticate${about === "" ? "" : ` with the scheme "${about}"`}`,
    effect: "The clients get an AuthFailed error, and are disconnected.",
    fix: "Check the clients' user names and passwords. If the servers do not support the clients' authentication scheme, add a provider for that scheme on all servers (authProvider.N in zoo.cfg), or use a different scheme.",
  },
  "ensemble-strange": {
    what: ({ whom, about }) =>
      `Clients connect to ${whom}, but expect an ensemble with a different name${about === "" ? "" : `, "${about}"`}`,
    effect: "These clients are rejected.",
    fix: "Correct the connect string of these clients. If the connect string is right, correct zookeeper.ensembleAuthName on the servers.",
  },
  "log-uncut": {
    what: ({ who, about }) =>
      `${who} cannot remove ${about || "a transaction log"}. That file has transactions that the leader discarded`,
    effect:
      "After a restart, the server reloads the transactions that the leader discarded. Its data then differs from the data of the other servers.",
    fix: (finding, names) =>
      repairData(names, finding, "Make the user that runs ZooKeeper the owner of dataLogDir (chown)."),
  },
  "log-short": {
    what: ({ whom }) => `The last snapshot of ${whom} is newer than the last transaction in its transaction logs`,
    effect:
      "Transaction logs were lost or moved, or the server was killed while it was writing a log. The server's data may differ from the data of the other servers.",
    fix: (finding, names) =>
      advice`To find the cause, first check whether dataLogDir of ${names.affected(finding.sids)} is still the same folder as before. The repair is the same in either case. ${repairData(names, finding)}`,
  },
  "proposal-missed": {
    what: ({ who }) => `${who} never received a transaction that the leader committed`,
    effect: "The server's data may differ from the data of the other servers, and its clients may read old values.",
    fix: (finding, names, { mayHave }) =>
      mayHave("ignores-missed-proposal")
        ? advice`${repairData(names, finding)}\nAfterwards, ${restartEach("upgrade all servers")} to ${advisedRelease}, one at a time. Releases before 3.9.4 do not stop when they miss a transaction.`
        : repairData(names, finding),
  },
  "snapshots-skipped": {
    what: ({ who }) => `${who} is still writing a snapshot when the next snapshot is due`,
    effect: "The server skips the snapshot that is due. Its transaction logs grow, and its next start takes longer.",
    fix: "Use a faster disk, or put dataLogDir on a separate disk. To write snapshots less often, raise snapCount.",
  },
  "quota-exceeded": {
    what: ({ whom, about }) =>
      `Clients of ${whom} write more znodes or bytes${about === "" ? "" : ` under ${about}`} than the quota allows`,
    effect: "If the quota is a hard limit and quotas are enforced, these writes fail.",
    fix: "Find the client that writes under the path that has the quota, or raise the quota (setquota in zkCli.sh).",
  },
  "vote-unread": {
    what: ({ who, about }, names) =>
      `${who} cannot parse the votes of ${about === "" ? "another server" : names.of(Number(about))}`,
    effect: "Votes that cannot be parsed do not count in the election.",
    fix: "Check that both servers run the same release, and that no proxy changes the traffic between them.",
  },
  "answer-misread": {
    what: ({ who, about }) =>
      `${who} has clients that use a protocol older than ZooKeeper 3.4${about === "" ? "" : ` (${about})`}`,
    effect:
      "ZooKeeper 3.9.0 to 3.9.2 sends these old clients a response that is one byte too long. The extra byte probably makes some of the clients reconnect repeatedly.",
    fix: advice`${restartEach("Upgrade the servers")} to ${advisedRelease}, or upgrade these clients.`,
  },
  "login-ended": {
    what: ({ who }) => `${who} cannot renew its Kerberos ticket`,
    effect: "Once the Kerberos ticket expires, SASL authentication to and from this server fails.",
    fix: ({ sids }, names) =>
      advice`Check that the server can reach the Kerberos server (KDC): run kinit with the server's keytab. Check that the clocks of the server and the KDC agree. Use a keytab (useKeyTab=true in the JAAS file), not only a ticket cache.\nThen ${restart(names, sids)}.`,
  },
  "learner-strange": {
    what: ({ whom }) => `Something other than a follower connects to the quorum port of ${whom}`,
    effect: "The connection is dropped.",
    fix: "Find out what connects to the quorum port. It may be a health check, a port scanner, or a server of a much older release.",
  },
};

export const messages = {
  harmless: {
    what: ({ sids, what }, names) =>
      ({
        "hang-up": `Clients of ${names.of(sids)} disconnect without closing their sessions.`,
        refusal:
          "This KeeperException is a normal reply to a client, for example because a znode already exists or does not exist.",
        expiry: "Client sessions expire, because the clients sent nothing within the session timeout.",
        command:
          "A program connects without opening a session. Health checks do this, for example with ruok, srvr or a port check.",
        early:
          "Some servers could not be reached, probably because they had not started yet. When a server starts, it immediately tries to connect to all other servers.",
        admin: `${sids.length === 0 ? "A server runs" : `${names.opening(sids)} ${verb(sids, "runs", "run")}`} without an AdminServer, because the AdminServer failed to start. The usual reason is that the AdminServer port is in use.`,
      })[what],
    effect: ({ what }) => {
      if (what === "expiry") return "The clients' ephemeral znodes are removed. The server is not affected.";
      if (what === "early")
        return "The failed connections are harmless if the unreachable servers start later. Each server connects to the others when it starts.";
      if (what === "admin")
        return "Elections and clients are not affected. Only the AdminServer's HTTP commands are unavailable.";
      return "The server and other clients are not affected.";
    },
    fix: ({ what }) =>
      ({
        "hang-up":
          "You can ignore these lines. Applications should close their ZooKeeper client before they exit. Health checks that only open the port also cause these log lines.",
        refusal: "You can ignore these lines, unless a client reports an error.",
        expiry:
          "You can ignore these lines if the clients have exited. Otherwise, check the clients for long GC pauses and a slow network, or raise their session timeout.",
        command: "You can ignore these lines.",
        early: advice`You can ignore these lines if all servers have started by now. To check, run ${command("zkServer.sh status")} on each server.`,
        admin:
          "You can ignore this error. To use the AdminServer, set admin.serverPort to a free port. To silence it, set admin.enableServer=false.",
      })[what],
  },
  "log-copy": {
    what: ({ files }) =>
      `${pluralForm(files, "A log was", "Some logs were")} given twice: ${list(files.map(({ file, of }) => `${file} repeats ${of}`))}.`,
    effect: () => "Lines that appear in both copies of the log are counted once.",
    fix: () => "You can leave out the copy.",
  },
  mishap: {
    what: ({ sids, what, about, reason }, names) =>
      `${mishaps[what].what({ who: names.first(sids), whom: names.of(sids[0]), about }, names)}${reason === null ? "" : `: ${reason}`}.`,
    effect: ({ what }) => mishaps[what].effect,
    fix: (finding, names, known) => {
      if (needsSpace(finding)) return freeDiskSpace(names, finding.sids);
      const { fix } = mishaps[finding.what];
      return typeof fix === "function" ? fix(finding, names, known) : fix;
    },
  },
  "other-times": {
    what: ({ spans }, names) =>
      `The logs cover periods that do not overlap: ${list(spans.map(({ sid, from, to }) => `${names.of(sid)} from ${from} to ${to}`))}.`,
    effect: () => "The logs have no period in common, so they cannot be compared with each other.",
    fix: () => "Collect the logs of all servers for the same period.",
  },
  "unknown-error": {
    what: (finding, names) => {
      const { sids, said, reason, repeats } = finding;
      return repeats
        ? `${names.first(sids)} logged the same exception ${repetition(finding)}: ${reason ?? said}.`
        : `${names.first(sids)} logged an error that zk-elect does not recognize: ${reason ?? said}.`;
    },
    effect: ({ serves, repeats }) => {
      if (repeats)
        return "Each time, the exception interrupts an election or the exchange between a leader and a follower. zk-elect does not know its cause.";
      return serves
        ? "The server kept running, but the operation that caused the error may have failed."
        : "This error may be the reason why the logs show no leader.";
    },
    fix: () => "Read the stack trace below the quoted line, and search for the error's text.",
  },
} satisfies Partial<Messages>;
