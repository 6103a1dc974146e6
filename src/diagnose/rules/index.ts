/**
 * The list of all rules. If two findings tie in the report's sort order, they appear in this order, which puts causes
 * before symptoms.
 */

import { RuleSet } from "../engine/rule-set.ts";
import { clientAheadRule } from "./clients/client-ahead-of-server.ts";
import { clientCutOffRule } from "./clients/client-cut-off-from-servers.ts";
import { clientLogRule } from "./clients/client-log-errors.ts";
import { clientRefusedRule } from "./clients/client-refused-by-auth-or-tls.ts";
import { tooManyConnectionsRule } from "./clients/too-many-connections.ts";
import { badVariableRule } from "./containers/bad-variable-for-image.ts";
import { hastyUpdateRule } from "./containers/hasty-update-of-pods.ts";
import { hostPortRule } from "./containers/host-port-used-between-containers.ts";
import { ignoredVariableRule } from "./containers/ignored-variable-of-other-image.ts";
import { sidecarRule } from "./containers/istio-sidecar-blocks-election.ts";
import { noServerListRule } from "./containers/no-server-list.ts";
import { noSuchHostRule } from "./containers/no-such-host-in-server-list.ts";
import { podsUnnamedRule } from "./containers/pods-unnamed-in-dns.ts";
import { scaledDownRule } from "./containers/statefulset-scaled-down.ts";
import { unpublishedRule } from "./containers/unpublished-quorum-ports.ts";
import { dataLostRule } from "./data/data-lost-after-restart.ts";
import { digestRule } from "./data/digest-mismatch.ts";
import { divergedRule } from "./data/diverged-from-leader.ts";
import { otherEpochRule } from "./data/follower-acks-other-epoch.ts";
import { aheadOfLeaderRule } from "./data/follower-ahead-of-leader.ts";
import { overwrittenRule } from "./data/overwritten-by-empty-leader.ts";
import { znodesDifferRule } from "./data/znodes-differ-from-leader.ts";
import { zxidRolloverRule } from "./data/zxid-rollover.ts";
import { noQuorumRule } from "./election/no-quorum.ts";
import { repeatedElectionsRule } from "./election/repeated-elections.ts";
import { leftOutRule } from "./election/server-left-out-of-quorum.ts";
import { twoLeadersRule } from "./election/two-leaders.ts";
import { logCopyRule } from "./general/duplicate-log-copy.ts";
import { harmlessRule } from "./general/harmless-log-messages.ts";
import { otherTimesRule } from "./general/logs-cover-other-times.ts";
import { mishapRule } from "./general/non-fatal-error-mishap.ts";
import { unknownErrorRule } from "./general/unknown-error.ts";
import { badGreetingRule } from "./handshake/bad-greeting-on-election-port.ts";
import { fipsDigestRule } from "./handshake/fips-digest-md5-conflict.ts";
import { otherProtocolRule } from "./handshake/other-protocol-on-zookeeper-port.ts";
import { tooLongRule } from "./handshake/packet-too-long.ts";
import { tlsRule } from "./handshake/quorum-tls-failure.ts";
import { saslFailedRule } from "./handshake/sasl-failed.ts";
import { saslRefusedRule } from "./handshake/sasl-refused.ts";
import { tlsDiffersRule } from "./handshake/tls-differs-between-servers.ts";
import { duplicateSidRule } from "./identity/duplicate-sid.ts";
import { idNotReadRule } from "./identity/id-not-read-from-myid.ts";
import { idsMovedRule } from "./identity/ids-moved-between-hosts.ts";
import { myidMissingRule } from "./identity/myid-missing.ts";
import { notInListRule } from "./identity/myid-not-in-list-of-servers.ts";
import { myidNotNumberRule } from "./identity/myid-not-number.ts";
import { addressesExchangedRule } from "./identity/peer-addresses-exchanged.ts";
import { membersDifferRule } from "./membership/members-differ-between-configs.ts";
import { membersDisagreeRule } from "./membership/members-disagree-on-server-list.ts";
import { observerCountedRule } from "./membership/observer-counted-as-voter.ts";
import { oldListRule } from "./membership/old-list-of-servers-in-use.ts";
import { reconfigRefusedRule } from "./membership/reconfig-refused.ts";
import { noVoteRule } from "./membership/unlisted-follower-has-no-vote.ts";
import { voterLeftRule } from "./membership/voter-left-new-leader.ts";
import { endsAtOnceRule } from "./network/connection-ends-at-once.ts";
import { firewalledRule } from "./network/firewalled-quorum-ports.ts";
import { loopbackRule } from "./network/listens-on-loopback.ts";
import { oneWayRule } from "./network/one-way-connection.ts";
import { partitionRule } from "./network/partition.ts";
import { otherAddressRule } from "./network/peers-use-other-address.ts";
import { notListeningRule } from "./network/port-not-listening.ts";
import { unreachableRule } from "./network/unreachable-peer.ts";
import { unresolvedRule } from "./network/unresolved-host-name.ts";
import { wildcardAddressRule } from "./network/wildcard-address.ts";
import { pausedRule } from "./process/jvm-paused.ts";
import { killedByHandRule } from "./process/killed-by-hand.ts";
import { killedRule } from "./process/killed-by-system.ts";
import { neighbourRule } from "./process/neighbour-container-failed.ts";
import { outOfMemoryRule } from "./process/out-of-memory.ts";
import { serverDownRule } from "./process/server-down.ts";
import { endedRule } from "./process/server-ended-with-error.ts";
import { notRunningRule } from "./process/server-not-running.ts";
import { stoppedOutsideRule } from "./process/stopped-outside-restart-loop.ts";
import { supervisedRule } from "./process/supervised-server-problems.ts";
import { unitReturnsRule } from "./process/systemd-unit-returns-at-once.ts";
import { openFilesRule } from "./process/too-many-open-files.ts";
import { cannotFollowRule } from "./replication/cannot-follow-leader.ts";
import { followerReturnsRule } from "./replication/follower-returns-in-reconnect-loop.ts";
import { followerSilentRule } from "./replication/follower-silent-timeout.ts";
import { cannotCommitRule } from "./replication/leader-cannot-commit.ts";
import { leaderLostRule } from "./replication/leader-lost.ts";
import { leaderSilentRule } from "./replication/leader-silent-timeout.ts";
import { quorumLostRule } from "./replication/quorum-lost.ts";
import { neverSynchronisedRule } from "./replication/quorum-never-synchronised.ts";
import { badServerLineRule } from "./settings/bad-server-line.ts";
import { longLimitRule } from "./settings/long-limit-for-init-or-sync.ts";
import { misplacedLineRule } from "./settings/misplaced-line-of-dynamic-config.ts";
import { misreadKeyRule } from "./settings/misread-key-in-zoo-cfg.ts";
import { misreadValueRule } from "./settings/misread-value-in-zoo-cfg.ts";
import { refusedSettingRule } from "./settings/refused-setting-in-zoo-cfg.ts";
import { settingMissingRule } from "./settings/required-setting-missing.ts";
import { idTwiceRule } from "./settings/server-id-twice.ts";
import { shortTicksRule } from "./settings/short-ticks-from-low-tick-time.ts";
import { ticksDifferRule } from "./settings/ticks-differ-between-servers.ts";
import { lineEndsRule } from "./settings/windows-line-ends.ts";
import { abortedRule } from "./startup/aborted-by-java-or-script.ts";
import { cannotBindRule } from "./startup/cannot-bind-port.ts";
import { emptyDynamicRule } from "./startup/empty-dynamic-config.ts";
import { invalidConfigRule } from "./startup/invalid-config.ts";
import { noClientPortRule } from "./startup/no-client-port.ts";
import { notStartedRule } from "./startup/not-started-by-start-command.ts";
import { standAloneRule } from "./startup/runs-in-stand-alone-mode.ts";
import { startUnfinishedRule } from "./startup/start-unfinished-at-end-of-log.ts";
import { keyStoreRule } from "./startup/unusable-key-store.ts";
import { commandBlockedRule } from "./status/command-blocked-by-whitelist.ts";
import { followersMissingRule } from "./status/followers-missing.ts";
import { commandsClosedRule } from "./status/monitoring-commands-closed-by-whitelist.ts";
import { noAnswerRule } from "./status/no-answer-on-client-port.ts";
import { notServingRule } from "./status/not-serving-requests.ts";
import { notReadyRule } from "./status/pod-not-ready.ts";
import { probedRule } from "./status/probed-by-health-check.ts";
import { answerRule } from "./status/server-role-in-status-answer.ts";
import { databaseRule } from "./storage/database-fails-to-load.ts";
import { diskFailedRule } from "./storage/disk-failed.ts";
import { diskFullRule } from "./storage/disk-full.ts";
import { noDatabaseRule } from "./storage/no-database-prevents-voting.ts";
import { slowDiskRule } from "./storage/slow-disk.ts";
import { standstillRule } from "./storage/standstill-during-data-io-or-shutdown.ts";
import { evenEnsembleRule } from "./topology/even-ensemble.ts";
import { grouplessRule } from "./topology/groupless-voter.ts";
import { observerUntoldRule } from "./topology/observer-untold-missing-peer-type.ts";
import { observerVotesRule } from "./topology/observer-votes-by-mistake.ts";
import { portCollisionRule } from "./topology/port-collision.ts";
import { sharedFolderRule } from "./topology/shared-folder-as-data-dir.ts";
import { tinyEnsembleRule } from "./topology/tiny-ensemble.ts";
import { weightlessGroupRule } from "./topology/weightless-group-of-voters.ts";

export const rules = new RuleSet({
  "data-lost": dataLostRule,
  overwritten: overwrittenRule,
  "duplicate-sid": duplicateSidRule,
  "not-in-list": notInListRule,
  "myid-missing": myidMissingRule,
  "myid-not-number": myidNotNumberRule,
  "cannot-bind": cannotBindRule,
  database: databaseRule,
  "ids-moved": idsMovedRule,
  "addresses-exchanged": addressesExchangedRule,
  "id-not-read": idNotReadRule,
  "invalid-config": invalidConfigRule,
  aborted: abortedRule,
  "out-of-memory": outOfMemoryRule,
  "disk-failed": diskFailedRule,
  "key-store": keyStoreRule,
  ended: endedRule,
  "stopped-outside": stoppedOutsideRule,
  killed: killedRule,
  "killed-by-hand": killedByHandRule,
  "not-started": notStartedRule,
  neighbour: neighbourRule,
  "hasty-update": hastyUpdateRule,
  "empty-dynamic": emptyDynamicRule,
  "no-client-port": noClientPortRule,
  "open-files": openFilesRule,
  "no-database": noDatabaseRule,
  loopback: loopbackRule,
  "sasl-refused": saslRefusedRule,
  "fips-digest": fipsDigestRule,
  "sasl-failed": saslFailedRule,
  "ends-at-once": endsAtOnceRule,
  "too-long": tooLongRule,
  "other-protocol": otherProtocolRule,
  "two-leaders": twoLeadersRule,
  "cannot-commit": cannotCommitRule,
  "reconfig-refused": reconfigRefusedRule,
  "other-epoch": otherEpochRule,
  "leader-lost": leaderLostRule,
  diverged: divergedRule,
  digest: digestRule,
  "members-disagree": membersDisagreeRule,
  "no-vote": noVoteRule,
  "observer-counted": observerCountedRule,
  "old-list": oldListRule,
  mishap: mishapRule,
  standstill: standstillRule,
  unreachable: unreachableRule,
  tls: tlsRule,
  unresolved: unresolvedRule,
  "bad-greeting": badGreetingRule,
  partition: partitionRule,
  "one-way": oneWayRule,
  "never-synchronised": neverSynchronisedRule,
  "cannot-follow": cannotFollowRule,
  "leader-silent": leaderSilentRule,
  "quorum-lost": quorumLostRule,
  "follower-silent": followerSilentRule,
  "follower-returns": followerReturnsRule,
  "slow-disk": slowDiskRule,
  "ahead-of-leader": aheadOfLeaderRule,
  "zxid-rollover": zxidRolloverRule,
  "voter-left": voterLeftRule,
  "scaled-down": scaledDownRule,
  "no-quorum": noQuorumRule,
  "left-out": leftOutRule,
  "start-unfinished": startUnfinishedRule,
  "server-down": serverDownRule,
  "repeated-elections": repeatedElectionsRule,
  "too-many-connections": tooManyConnectionsRule,
  "client-refused": clientRefusedRule,
  "client-ahead": clientAheadRule,
  "client-log": clientLogRule,
  "not-serving": notServingRule,
  "not-ready": notReadyRule,
  "followers-missing": followersMissingRule,
  "no-answer": noAnswerRule,
  "command-blocked": commandBlockedRule,
  "stand-alone": standAloneRule,
  answer: answerRule,
  "znodes-differ": znodesDifferRule,
  "other-address": otherAddressRule,
  "unit-returns": unitReturnsRule,
  "disk-full": diskFullRule,
  paused: pausedRule,
  firewalled: firewalledRule,
  "not-listening": notListeningRule,
  "not-running": notRunningRule,
  supervised: supervisedRule,
  "misread-key": misreadKeyRule,
  "misread-value": misreadValueRule,
  "misplaced-line": misplacedLineRule,
  "refused-setting": refusedSettingRule,
  "short-ticks": shortTicksRule,
  "ticks-differ": ticksDifferRule,
  "long-limit": longLimitRule,
  "bad-server-line": badServerLineRule,
  "id-twice": idTwiceRule,
  "setting-missing": settingMissingRule,
  "tiny-ensemble": tinyEnsembleRule,
  "even-ensemble": evenEnsembleRule,
  "observer-votes": observerVotesRule,
  "observer-untold": observerUntoldRule,
  groupless: grouplessRule,
  "weightless-group": weightlessGroupRule,
  "port-collision": portCollisionRule,
  "commands-closed": commandsClosedRule,
  "wildcard-address": wildcardAddressRule,
  "line-ends": lineEndsRule,
  "no-server-list": noServerListRule,
  "host-port": hostPortRule,
  "ignored-variable": ignoredVariableRule,
  "bad-variable": badVariableRule,
  unpublished: unpublishedRule,
  "no-such-host": noSuchHostRule,
  "pods-unnamed": podsUnnamedRule,
  sidecar: sidecarRule,
  "members-differ": membersDifferRule,
  "shared-folder": sharedFolderRule,
  "tls-differs": tlsDiffersRule,
  "log-copy": logCopyRule,
  "other-times": otherTimesRule,
  "client-cut-off": clientCutOffRule,
  "unknown-error": unknownErrorRule,
  probed: probedRule,
  harmless: harmlessRule,
});
