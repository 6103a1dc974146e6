/** The report uses this order to break ties when it sorts the findings. */

import { RuleSet } from "../engine/rule.ts";
import { clientCutOffRule } from "./clients/client-cut-off-from-servers.ts";
import { clientLogRule } from "./clients/client-log-errors.ts";
import { clientRefusedRule } from "./clients/client-refused-by-auth-or-tls.ts";
import { clientAheadRule } from "./clients/client-zxid-ahead-of-server.ts";
import { tooManyConnectionsRule } from "./clients/too-many-connections.ts";
import { hostPortRule } from "./containers/client-container-uses-published-port.ts";
import { ignoredVariableRule } from "./containers/env-variable-for-wrong-docker-image.ts";
import { noSuchHostRule } from "./containers/invalid-host-in-server-list.ts";
import { sidecarRule } from "./containers/istio-sidecar-blocks-election.ts";
import { badVariableRule } from "./containers/missing-or-invalid-env-variable.ts";
import { noServerListRule } from "./containers/missing-server-list.ts";
import { podsUnnamedRule } from "./containers/pod-names-missing-from-dns.ts";
import { hastyUpdateRule } from "./containers/rolling-update-too-fast.ts";
import { scaledDownRule } from "./containers/statefulset-scaled-down.ts";
import { unpublishedRule } from "./containers/unpublished-quorum-ports.ts";
import { digestRule } from "./data/data-digest-mismatch.ts";
import { divergedRule } from "./data/data-diverged-from-leader.ts";
import { dataLostRule } from "./data/data-lost-after-restart.ts";
import { overwrittenRule } from "./data/data-overwritten-by-empty-leader.ts";
import { otherEpochRule } from "./data/follower-acknowledges-wrong-epoch.ts";
import { aheadOfLeaderRule } from "./data/follower-ahead-of-leader.ts";
import { znodesDifferRule } from "./data/znodes-differ-from-leader.ts";
import { zxidRolloverRule } from "./data/zxid-rollover.ts";
import { noQuorumRule } from "./election/no-quorum.ts";
import { repeatedElectionsRule } from "./election/repeated-elections.ts";
import { leftOutRule } from "./election/server-left-out-of-quorum.ts";
import { twoLeadersRule } from "./election/two-leaders.ts";
import { harmlessRule } from "./general/harmless-log-messages.ts";
import { otherTimesRule } from "./general/log-time-ranges-do-not-overlap.ts";
import { mishapRule } from "./general/non-fatal-error.ts";
import { logCopyRule } from "./general/same-log-given-twice.ts";
import { unknownErrorRule } from "./general/unknown-error.ts";
import { fipsDigestRule } from "./handshake/fips-mode-blocks-digest-md5-auth.ts";
import { badGreetingRule } from "./handshake/invalid-first-message-on-election-port.ts";
import { tooLongRule } from "./handshake/packet-too-long.ts";
import { saslRefusedRule } from "./handshake/peer-rejected-by-sasl.ts";
import { tlsRule } from "./handshake/quorum-tls-failure.ts";
import { saslFailedRule } from "./handshake/sasl-authentication-failed.ts";
import { tlsDiffersRule } from "./handshake/tls-setting-differs-between-servers.ts";
import { otherProtocolRule } from "./handshake/wrong-protocol-on-zookeeper-port.ts";
import { duplicateSidRule } from "./identity/duplicate-sid.ts";
import { myidNotNumberRule } from "./identity/myid-is-not-a-number.ts";
import { myidMissingRule } from "./identity/myid-missing.ts";
import { notInListRule } from "./identity/myid-not-in-server-list.ts";
import { addressesExchangedRule } from "./identity/peer-addresses-swapped.ts";
import { idNotReadRule } from "./identity/running-id-differs-from-myid-file.ts";
import { idsMovedRule } from "./identity/server-ids-on-wrong-hosts.ts";
import { noVoteRule } from "./membership/follower-missing-from-server-list.ts";
import { membersDisagreeRule } from "./membership/members-disagree-on-server-list.ts";
import { observerCountedRule } from "./membership/observer-counted-as-voter.ts";
import { oldListRule } from "./membership/outdated-server-list-in-use.ts";
import { reconfigRefusedRule } from "./membership/reconfig-refused.ts";
import { membersDifferRule } from "./membership/server-lists-differ-between-configs.ts";
import { voterLeftRule } from "./membership/voter-abandons-newly-elected-leader.ts";
import { firewalledRule } from "./network/firewall-blocks-quorum-ports.ts";
import { partitionRule } from "./network/network-partition.ts";
import { oneWayRule } from "./network/one-way-connection.ts";
import { endsAtOnceRule } from "./network/peer-connection-closes-immediately.ts";
import { otherAddressRule } from "./network/peers-connect-to-wrong-address.ts";
import { notListeningRule } from "./network/port-not-listening.ts";
import { loopbackRule } from "./network/server-listens-only-on-loopback.ts";
import { unreachableRule } from "./network/unreachable-peer.ts";
import { unresolvedRule } from "./network/unresolved-host-name.ts";
import { wildcardAddressRule } from "./network/wildcard-address-in-server-list.ts";
import { pausedRule } from "./process/jvm-paused.ts";
import { neighbourRule } from "./process/non-zookeeper-container-failed.ts";
import { outOfMemoryRule } from "./process/out-of-memory.ts";
import { supervisedRule } from "./process/process-supervisor-errors.ts";
import { serverDownRule } from "./process/server-down.ts";
import { endedRule } from "./process/server-exited-with-error.ts";
import { killedRule } from "./process/server-killed-by-system.ts";
import { killedByHandRule } from "./process/server-killed-by-user.ts";
import { notRunningRule } from "./process/server-not-running.ts";
import { stoppedOutsideRule } from "./process/server-repeatedly-stopped-externally.ts";
import { unitReturnsRule } from "./process/systemd-start-command-exits-immediately.ts";
import { openFilesRule } from "./process/too-many-open-files.ts";
import { cannotFollowRule } from "./replication/cannot-follow-leader.ts";
import { followerReturnsRule } from "./replication/follower-keeps-reconnecting.ts";
import { followerSilentRule } from "./replication/follower-timed-out.ts";
import { cannotCommitRule } from "./replication/leader-cannot-commit.ts";
import { leaderLostRule } from "./replication/leader-lost.ts";
import { leaderSilentRule } from "./replication/leader-timed-out.ts";
import { quorumLostRule } from "./replication/quorum-lost.ts";
import { neverSynchronisedRule } from "./replication/quorum-never-synchronised.ts";
import { idTwiceRule } from "./settings/duplicate-server-id-in-zoo-cfg.ts";
import { longLimitRule } from "./settings/init-or-sync-limit-too-long.ts";
import { badServerLineRule } from "./settings/invalid-server-line-in-zoo-cfg.ts";
import { refusedSettingRule } from "./settings/invalid-setting-in-zoo-cfg.ts";
import { misreadValueRule } from "./settings/misparsed-value-in-zoo-cfg.ts";
import { settingMissingRule } from "./settings/required-setting-missing.ts";
import { misplacedLineRule } from "./settings/setting-in-wrong-config-file.ts";
import { ticksDifferRule } from "./settings/tick-time-differs-between-servers.ts";
import { shortTicksRule } from "./settings/tick-time-too-short.ts";
import { misreadKeyRule } from "./settings/unrecognized-key-in-zoo-cfg.ts";
import { lineEndsRule } from "./settings/windows-line-endings.ts";
import { cannotBindRule } from "./startup/cannot-bind-port.ts";
import { emptyDynamicRule } from "./startup/empty-dynamic-config.ts";
import { invalidConfigRule } from "./startup/invalid-config.ts";
import { abortedRule } from "./startup/jvm-or-start-script-failed.ts";
import { startUnfinishedRule } from "./startup/log-ends-during-startup.ts";
import { noClientPortRule } from "./startup/no-client-port.ts";
import { notStartedRule } from "./startup/start-command-failed.ts";
import { standAloneRule } from "./startup/unexpected-standalone-mode.ts";
import { keyStoreRule } from "./startup/unusable-key-store.ts";
import { commandBlockedRule } from "./status/command-blocked-by-whitelist.ts";
import { probedRule } from "./status/health-check-connections.ts";
import { followersMissingRule } from "./status/leader-reports-too-few-followers.ts";
import { commandsClosedRule } from "./status/monitoring-commands-not-whitelisted.ts";
import { noAnswerRule } from "./status/no-response-on-client-port.ts";
import { notServingRule } from "./status/not-serving-requests.ts";
import { notReadyRule } from "./status/pod-not-ready.ts";
import { answerRule } from "./status/report-role-of-each-server.ts";
import { dataCaveatRule } from "./storage/data-loads-with-a-caveat.ts";
import { databaseRule } from "./storage/database-fails-to-load.ts";
import { diskFailedRule } from "./storage/disk-failed.ts";
import { diskFullRule } from "./storage/disk-full.ts";
import { dataHoleRule } from "./storage/hole-in-data.ts";
import { noDatabaseRule } from "./storage/missing-database-prevents-voting.ts";
import { newestDataRule } from "./storage/server-with-newest-data.ts";
import { standstillRule } from "./storage/slow-data-load-or-shutdown.ts";
import { slowDiskRule } from "./storage/slow-disk.ts";
import { evenEnsembleRule } from "./topology/even-number-of-voters.ts";
import { observerMissingPeerTypeRule } from "./topology/observer-missing-peer-type.ts";
import { observerVotesRule } from "./topology/observer-votes-by-mistake.ts";
import { portCollisionRule } from "./topology/port-collision.ts";
import { weightlessGroupRule } from "./topology/quorum-group-with-zero-weight.ts";
import { sharedFolderRule } from "./topology/servers-share-a-data-dir.ts";
import { tinyEnsembleRule } from "./topology/too-few-voters.ts";
import { grouplessRule } from "./topology/voter-not-in-any-quorum-group.ts";

export const rules = new RuleSet({
  "data-lost": dataLostRule,
  overwritten: overwrittenRule,
  "duplicate-sid": duplicateSidRule,
  "not-in-list": notInListRule,
  "myid-missing": myidMissingRule,
  "myid-not-number": myidNotNumberRule,
  "cannot-bind": cannotBindRule,
  database: databaseRule,
  "data-hole": dataHoleRule,
  "newest-data": newestDataRule,
  "data-caveat": dataCaveatRule,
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
  "observer-untold": observerMissingPeerTypeRule,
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
