/**
 * The list of all rules. If two findings tie in the report's sort order, they appear in this order, which puts causes
 * before symptoms.
 */

import { RuleSet } from "../engine/rule-set.ts";
import { clientAheadRule } from "./clients/client-ahead.ts";
import { clientCutOffRule } from "./clients/client-cut-off.ts";
import { clientLogRule } from "./clients/client-log.ts";
import { clientRefusedRule } from "./clients/client-refused.ts";
import { tooManyConnectionsRule } from "./clients/too-many-connections.ts";
import { badVariableRule } from "./containers/bad-variable.ts";
import { hastyUpdateRule } from "./containers/hasty-update.ts";
import { hostPortRule } from "./containers/host-port.ts";
import { ignoredVariableRule } from "./containers/ignored-variable.ts";
import { noServerListRule } from "./containers/no-server-list.ts";
import { noSuchHostRule } from "./containers/no-such-host.ts";
import { podsUnnamedRule } from "./containers/pods-unnamed.ts";
import { scaledDownRule } from "./containers/scaled-down.ts";
import { sidecarRule } from "./containers/sidecar.ts";
import { unpublishedRule } from "./containers/unpublished.ts";
import { aheadOfLeaderRule } from "./data/ahead-of-leader.ts";
import { dataLostRule } from "./data/data-lost.ts";
import { digestRule } from "./data/digest.ts";
import { divergedRule } from "./data/diverged.ts";
import { otherEpochRule } from "./data/other-epoch.ts";
import { overwrittenRule } from "./data/overwritten.ts";
import { znodesDifferRule } from "./data/znodes-differ.ts";
import { zxidRolloverRule } from "./data/zxid-rollover.ts";
import { leftOutRule } from "./election/left-out.ts";
import { noQuorumRule } from "./election/no-quorum.ts";
import { repeatedElectionsRule } from "./election/repeated-elections.ts";
import { twoLeadersRule } from "./election/two-leaders.ts";
import { harmlessRule } from "./general/harmless.ts";
import { logCopyRule } from "./general/log-copy.ts";
import { mishapRule } from "./general/mishap.ts";
import { otherTimesRule } from "./general/other-times.ts";
import { unknownErrorRule } from "./general/unknown-error.ts";
import { badGreetingRule } from "./handshake/bad-greeting.ts";
import { fipsDigestRule } from "./handshake/fips-digest.ts";
import { otherProtocolRule } from "./handshake/other-protocol.ts";
import { saslFailedRule } from "./handshake/sasl-failed.ts";
import { saslRefusedRule } from "./handshake/sasl-refused.ts";
import { tlsRule } from "./handshake/tls.ts";
import { tlsDiffersRule } from "./handshake/tls-differs.ts";
import { tooLongRule } from "./handshake/too-long.ts";
import { addressesExchangedRule } from "./identity/addresses-exchanged.ts";
import { duplicateSidRule } from "./identity/duplicate-sid.ts";
import { idNotReadRule } from "./identity/id-not-read.ts";
import { idsMovedRule } from "./identity/ids-moved.ts";
import { myidMissingRule } from "./identity/myid-missing.ts";
import { myidNotNumberRule } from "./identity/myid-not-number.ts";
import { notInListRule } from "./identity/not-in-list.ts";
import { membersDifferRule } from "./membership/members-differ.ts";
import { membersDisagreeRule } from "./membership/members-disagree.ts";
import { noVoteRule } from "./membership/no-vote.ts";
import { observerCountedRule } from "./membership/observer-counted.ts";
import { oldListRule } from "./membership/old-list.ts";
import { reconfigRefusedRule } from "./membership/reconfig-refused.ts";
import { voterLeftRule } from "./membership/voter-left.ts";
import { endsAtOnceRule } from "./network/ends-at-once.ts";
import { firewalledRule } from "./network/firewalled.ts";
import { loopbackRule } from "./network/loopback.ts";
import { notListeningRule } from "./network/not-listening.ts";
import { oneWayRule } from "./network/one-way.ts";
import { otherAddressRule } from "./network/other-address.ts";
import { partitionRule } from "./network/partition.ts";
import { unreachableRule } from "./network/unreachable.ts";
import { unresolvedRule } from "./network/unresolved.ts";
import { wildcardAddressRule } from "./network/wildcard-address.ts";
import { endedRule } from "./process/ended.ts";
import { killedRule } from "./process/killed.ts";
import { killedByHandRule } from "./process/killed-by-hand.ts";
import { neighbourRule } from "./process/neighbour.ts";
import { notRunningRule } from "./process/not-running.ts";
import { openFilesRule } from "./process/open-files.ts";
import { outOfMemoryRule } from "./process/out-of-memory.ts";
import { pausedRule } from "./process/paused.ts";
import { serverDownRule } from "./process/server-down.ts";
import { stoppedOutsideRule } from "./process/stopped-outside.ts";
import { supervisedRule } from "./process/supervised.ts";
import { unitReturnsRule } from "./process/unit-returns.ts";
import { cannotCommitRule } from "./replication/cannot-commit.ts";
import { cannotFollowRule } from "./replication/cannot-follow.ts";
import { followerReturnsRule } from "./replication/follower-returns.ts";
import { followerSilentRule } from "./replication/follower-silent.ts";
import { leaderLostRule } from "./replication/leader-lost.ts";
import { leaderSilentRule } from "./replication/leader-silent.ts";
import { neverSynchronisedRule } from "./replication/never-synchronised.ts";
import { quorumLostRule } from "./replication/quorum-lost.ts";
import { badServerLineRule } from "./settings/bad-server-line.ts";
import { idTwiceRule } from "./settings/id-twice.ts";
import { lineEndsRule } from "./settings/line-ends.ts";
import { longLimitRule } from "./settings/long-limit.ts";
import { misplacedLineRule } from "./settings/misplaced-line.ts";
import { misreadKeyRule } from "./settings/misread-key.ts";
import { misreadValueRule } from "./settings/misread-value.ts";
import { refusedSettingRule } from "./settings/refused-setting.ts";
import { settingMissingRule } from "./settings/setting-missing.ts";
import { shortTicksRule } from "./settings/short-ticks.ts";
import { ticksDifferRule } from "./settings/ticks-differ.ts";
import { abortedRule } from "./startup/aborted.ts";
import { cannotBindRule } from "./startup/cannot-bind.ts";
import { emptyDynamicRule } from "./startup/empty-dynamic.ts";
import { invalidConfigRule } from "./startup/invalid-config.ts";
import { keyStoreRule } from "./startup/key-store.ts";
import { noClientPortRule } from "./startup/no-client-port.ts";
import { notStartedRule } from "./startup/not-started.ts";
import { standAloneRule } from "./startup/stand-alone.ts";
import { startUnfinishedRule } from "./startup/start-unfinished.ts";
import { answerRule } from "./status/answer.ts";
import { commandBlockedRule } from "./status/command-blocked.ts";
import { commandsClosedRule } from "./status/commands-closed.ts";
import { followersMissingRule } from "./status/followers-missing.ts";
import { noAnswerRule } from "./status/no-answer.ts";
import { notReadyRule } from "./status/not-ready.ts";
import { notServingRule } from "./status/not-serving.ts";
import { probedRule } from "./status/probed.ts";
import { databaseRule } from "./storage/database.ts";
import { diskFailedRule } from "./storage/disk-failed.ts";
import { diskFullRule } from "./storage/disk-full.ts";
import { noDatabaseRule } from "./storage/no-database.ts";
import { slowDiskRule } from "./storage/slow-disk.ts";
import { standstillRule } from "./storage/standstill.ts";
import { evenEnsembleRule } from "./topology/even-ensemble.ts";
import { grouplessRule } from "./topology/groupless.ts";
import { observerUntoldRule } from "./topology/observer-untold.ts";
import { observerVotesRule } from "./topology/observer-votes.ts";
import { portCollisionRule } from "./topology/port-collision.ts";
import { sharedFolderRule } from "./topology/shared-folder.ts";
import { tinyEnsembleRule } from "./topology/tiny-ensemble.ts";
import { weightlessGroupRule } from "./topology/weightless-group.ts";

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
