/** English messages of the general rules. */

import { list, pluralForm, servers } from "../../../locales/en/grammar.ts";
import type { RecoverableError } from "../../model/findings/processes.ts";
import { first, Servers, verb } from "../../phrases/en/common.ts";
import { nameServers, oneAtATime, restart, resyncFromLeader } from "../../phrases/en/procedures.ts";
import type { Messages } from "../../phrases/messages.ts";

interface MishapMessage {
  /** @param who "S1", "A server" */
  readonly what: (who: string, about: string) => string;
  readonly effect: string;
  readonly cure: string | ((sids: readonly number[]) => string);
}

const repairFix = (sids: readonly number[]) =>
  `Files are cut short when a disk is full. Nothing is needed if ${nameServers(sids)} serves. Continue only if ${nameServers(sids)} does not start. ${resyncFromLeader(sids)}`;

const mishaps: Readonly<Record<RecoverableError, MishapMessage>> = {
  "members-unwritten": {
    what: (who) => `${who} cannot write its list of members (the file zoo.cfg.dynamic.VERSION)`,
    effect: "It goes on with the new members, and has the old ones again after its next start.",
    cure: "Let its user write to the folder of zoo.cfg. Where that comes from a ConfigMap or is read-only, copy zoo.cfg to a volume at the start, and start the server with that file.",
  },
  "members-stale": {
    what: (who) => `${who} is given an older list of members than it has`,
    effect: "A server that came back with old files counts quorums of an ensemble that is no more.",
    cure: (sids) =>
      `Compare the zoo.cfg.dynamic files of all servers: find the newest one, with the greatest number at the end of its name. Keep a copy of the old file of ${nameServers(sids)}, put the newest file in its place, and ${restart(sids)}.`,
  },
  "epoch-unwritten": {
    what: (who, about) => `${who} cannot write its epoch${about === "" ? "" : ` (${about})`}`,
    effect: "It cannot follow a new leader.",
    cure: (sids) =>
      `Let the user that runs ${nameServers(sids)} write to dataDir, and see whether that disk is full or read-only; then ${restart(sids)}.`,
  },
  "log-damaged": {
    what: (who) => `A transaction log of ${who} ends too soon`,
    effect: "What stands behind that place is lost to it; it takes it from the leader.",
    cure: repairFix,
  },
  "snapshot-damaged": {
    what: (who, about) => `${who} cannot read a snapshot${about === "" ? "" : ` (${about})`}`,
    effect: "It starts from an older one.",
    cure: repairFix,
  },
  "init-short": {
    what: (who) =>
      `${who} was elected, and its followers were not synchronised within initLimit ticks, though enough came`,
    effect: "It gives up, and the next election begins.",
    cure: "Raise initLimit on all servers, and see whether a large snapshot, the disk or the network is slow.",
  },
  "syncs-limited": {
    what: (who) => `${who} turns away servers that come to be synchronised: too many do at once`,
    effect: "They try again until it is their turn.",
    cure: "Start them one after another, or allow more (leader.maxConcurrentSnapshots in 3.5, leader.maxConcurrentSnapSyncs and leader.maxConcurrentDiffSyncs from 3.6).",
  },
  unpurged: {
    what: (who) => `${who} cannot remove old snapshots and logs`,
    effect: "They fill its disk.",
    cure: "See that dataDir and dataLogDir, version-2 in them, belong to the user that runs ZooKeeper (chown).",
  },
  "user-unknown": {
    what: (who, about) =>
      `${who} does not know the user ${about === "" ? "that somebody authenticates as" : `"${about}"`}`,
    effect: "Who authenticates so is turned away.",
    cure: 'Write user_NAME="PASSWORD" into its JAAS file, for clients in the Server part, for other servers in QuorumServer; or correct the name on the other side.',
  },
  "no-login": {
    what: (who) => `${who} has no SASL login of its own, and clients want to authenticate by SASL`,
    effect: "They are connected, and cannot authenticate.",
    cure: "Give it a JAAS file with a part Server (-Djava.security.auth.login.config=FILE; for Kerberos its keytab and the principal zookeeper/HOST), and authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider in zoo.cfg. If clients need not authenticate, take the part Client away from theirs.",
  },
  "settings-lost": {
    what: (_, about) => `The shell cannot read ${about === "" ? "a file with settings" : about}`,
    effect: "The server starts all the same, without the settings that stand there, such as its heap.",
    cure: (sids) =>
      `Mend the line that is named, or one above it: a value with blanks stands between two quotation marks, and no blank beside =. Then ${restart(sids)}.`,
  },
  "keys-unread": {
    what: (who) => `${who} cannot read a key store or trust store`,
    effect:
      "TLS goes on with what it read before. Where that is nothing, or after its next start, connections with TLS fail.",
    cure: "Check path, password and type of the store that was changed last (ssl.quorum.keyStore and ssl.quorum.trustStore, ssl.keyStore and ssl.trustStore for clients), and that its user may read it. Write a new one beside it and rename it (mv), so that none is read half written.",
  },
  "keys-unwatched": {
    what: (who) => `${who} does not notice when its key store or trust store is changed`,
    effect: "It goes on with its old certificate, also when that has expired.",
    cure: (sids) => `Let the folder of the stores stay where it is, and its user read it; then ${restart(sids)}.`,
  },
  "auth-unloaded": {
    what: (who, about) => `${who} cannot load ${about || "a class"}, by which clients are to authenticate`,
    effect: "It starts without it, and turns away who authenticates so.",
    cure: `Put its jar, and those that it needs, into the folder lib of every server, or correct the name of the class (authProvider.N in zoo.cfg). Then restart the servers ${oneAtATime}.`,
  },
  "auth-refused": {
    what: (who, about) => `${who} turns away clients that authenticate${about === "" ? "" : ` by "${about}"`}`,
    effect: "They lose their connection, and get AuthFailed.",
    cure: "See what they give as user and password. Where the servers know no such scheme, name its class on all of them (authProvider.N in zoo.cfg), or let the clients use another one.",
  },
  "ensemble-strange": {
    what: (who, about) => `${who} has clients that want another ensemble${about === "" ? "" : `, "${about}"`}`,
    effect: "They are turned away.",
    cure: "Correct the servers in the connect string of these clients; or, if they are right, zookeeper.ensembleAuthName on the servers.",
  },
  "log-uncut": {
    what: (who, about) =>
      `${who} cannot remove ${about || "a transaction log"}, which has transactions that the leader discarded`,
    effect: "After its next start it has them again, and other data than the rest.",
    cure: (sids) => resyncFromLeader(sids, { change: "Give dataLogDir to the user that runs ZooKeeper (chown)." }),
  },
  "log-short": {
    what: (who) => `The transaction logs of ${who} end before its last snapshot does`,
    effect: "Logs were lost or moved, or it was killed as it wrote them: it may have other data than the rest.",
    cure: (sids) =>
      `Check that dataLogDir of ${nameServers(sids)} is still the same folder as before. ${resyncFromLeader(sids)}`,
  },
  "proposal-missed": {
    what: (who) => `${who} has not got a transaction that the leader commits`,
    effect: "It may have other data than the rest, and clients read old values there.",
    cure: (sids) =>
      `${resyncFromLeader(sids)}\nReleases before 3.9.4 keep running after such a gap: upgrade all servers, one at a time.`,
  },
  "snapshots-skipped": {
    what: (who) => `${who} is still writing a snapshot when the next one is due`,
    effect: "It skips that. Its transaction logs grow, and its next start takes longer.",
    cure: "Give it a faster disk, for dataLogDir one of its own, or raise snapCount.",
  },
  "quota-exceeded": {
    what: (who, about) =>
      `${who} has clients that write more${about === "" ? "" : ` below ${about}`} than the quota allows`,
    effect: "Where it is a hard limit, and quotas are enforced, these writes fail.",
    cure: "Find what writes there, or raise the quota (setquota in zkCli.sh).",
  },
  "vote-unread": {
    what: (who, about) =>
      `${who} cannot read what ${about === "" ? "another server" : `S${about}`} sends it in elections`,
    effect: "Those votes do not count.",
    cure: "See that both have the same release, and that nothing between them changes what they send.",
  },
  "answer-misread": {
    what: (who, about) => `${who} has clients that speak as those from before 3.4${about === "" ? "" : ` (${about})`}`,
    effect:
      "ZooKeeper 3.9.0 to 3.9.2 answers them with a byte too many: some lose the connection, and come again and again.",
    cure: "Update the servers to 3.9.3 or later, or these clients.",
  },
  "login-ended": {
    what: (who) => `${who} cannot renew its Kerberos ticket`,
    effect: "When that has expired, nobody can authenticate there any more, and it cannot to others.",
    cure: (sids) =>
      `See that it reaches the KDC (kinit with its keytab), that their clocks agree, and that it has a keytab (useKeyTab=true in its JAAS file) and no mere ticket cache. Then ${restart(sids)}.`,
  },
  "learner-strange": {
    what: (who) => `Somebody connects to the quorum port of ${who}, and is no server that wants to follow it`,
    effect: "The connection is dropped.",
    cure: "Find who connects there: a health check, a port scanner, or a server of a much older release.",
  },
};

export const messages: Messages<"harmless" | "log-copy" | "mishap" | "other-times" | "unknown-error"> = {
  harmless: {
    what: ({ sids, what }) =>
      ({
        "hang-up": `Clients of ${sids.length === 0 ? "the server" : servers(sids)} hang up without closing their session: these lines say no more than that.`,
        refusal:
          "Such a KeeperException is an answer to a client: it asked for a node that is there already, or is not.",
        expiry: "Sessions of clients expire: nothing was heard from them for that long.",
        command: "Somebody connects without opening a session, as health checks do (ruok, srvr, or the port alone).",
        early: "Servers were called that had not started yet: whoever starts calls all others at once.",
        admin: `${sids.length === 0 ? "A server runs" : `${Servers(sids)} ${verb(sids, "runs", "run")}`} without an AdminServer: it could not start one, as a rule since its port is taken.`,
      })[what],
    effect: ({ what }) =>
      what === "expiry"
        ? "Their ephemeral nodes are removed; the server takes no harm."
        : what === "early"
          ? "None, once they run: they call back."
          : what === "admin"
            ? "Elections and clients take no harm; only its commands over HTTP are missing."
            : "The server takes no harm, nor do other clients.",
    cure: ({ what }) =>
      ({
        "hang-up":
          "None is needed. Let programs close their client when they end; health checks that only try the port leave such lines, too.",
        refusal: "None is needed, unless a client complains itself.",
        expiry:
          "None, where these clients ended. If they run, look there for long pauses (GC) and a slow network, or give them a longer session timeout.",
        command: "None is needed.",
        early: "None is needed where all have been started since; zkServer.sh status on each shows it.",
        admin:
          "None is needed. To have it, give it another port than 8080 (admin.serverPort); without it admin.enableServer=false keeps the log quiet.",
      })[what],
  },
  "log-copy": {
    what: ({ files }) =>
      `${pluralForm(files, "A log was", "Some logs were")} given twice: ${list(files.map(({ file, of }) => `${file} repeats ${of}`))}.`,
    effect: () => "What is said twice is counted once.",
    cure: () => "Nothing need be done.",
  },
  mishap: {
    what: ({ sids, what, about, reason }) =>
      `${mishaps[what].what(first(sids), about)}${reason === null ? "" : `: ${reason}`}.`,
    effect: ({ what }) => mishaps[what].effect,
    cure: ({ what, sids }) => {
      const { cure } = mishaps[what];
      return typeof cure === "string" ? cure : cure(sids);
    },
  },
  "other-times": {
    what: ({ spans }) =>
      `The logs have no time in common: ${list(spans.map(({ sid, from, to }) => `S${sid} from ${from} to ${to}`))}.`,
    effect: () => "What one of them shows says nothing of the others.",
    cure: () => "Give the logs of all servers from the same time.",
  },
  "unknown-error": {
    what: ({ sids, said, reason }) => `${first(sids)} logged an error that is not known here: ${reason ?? said}.`,
    effect: ({ serves }) =>
      serves ? "It went on; what it was about to do may not be done." : "It may be why nobody is shown to serve.",
    cure: () => "See what stands below that line, and mend what it names; search for its text, too.",
  },
};
