#!/usr/bin/env bash
# Rehearses the data procedures of `zk-elect diagnose` on real ZooKeeper servers, on loopback.
#
#   test/recordings/rehearse.sh join|rescue|rescue-emptied|resync SERVERS
#
# The script causes the fault, runs the built program on the logs, and performs the numbered steps that it prints, in order.
# A step that the script does not recognize fails the rehearsal. At the end, each server is asked for its tree separately.
# PORT_BASE (default 24000) is the first of 300 ports. ZK_ELECT replaces the command that runs the program.
set -euo pipefail

if [[ ! "${1:-} ${2:-}" =~ ^(join|rescue|rescue-emptied|resync)\ [35]$ ]]; then
  echo "usage: rehearse.sh join|rescue|rescue-emptied|resync 3|5" >&2
  exit 2
fi
scenario=$1
count=$2
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
serversHome=$(mktemp -d)
# shellcheck source=servers.sh
. "$here/servers.sh"
heap=96m
portBase=${PORT_BASE:-24000}
mapfile -t all < <(seq "$count")
# S1 holds the data to keep. It has the lowest id and the fewest writes, so it would not win an election by itself.
rest=("${all[@]:1}")

cleanUp() {
  local status=$?
  stop "${all[@]}"
  if ((status == 0)); then rm -rf "$home"; else echo "logs and data are in $home" >&2; fi
}
trap cleanUp EXIT

fail() { echo "FAILED: $scenario with $count servers: $*" >&2 && exit 1; }

clientAddress() { echo "127.0.0.1:$((portBase + $1))"; }
memberLine() { echo "server.$1=127.0.0.1:$((portBase + 100 + $1)):$((portBase + 200 + $1))"; }

# configureAlone ID…: stand-alone servers. Those with an odd id have a separate dataLogDir.
configureAlone() {
  local id
  for id; do
    mkdir -p "$home/$id/data"
    printf '%s\n' tickTime=3000 "dataDir=$home/$id/data" "clientPort=$((portBase + id))" clientPortAddress=127.0.0.1 \
      admin.enableServer=false >"$home/$id/zoo.cfg"
    if ((id % 2)); then echo "dataLogDir=$home/$id/txlog" >>"$home/$id/zoo.cfg"; fi
  done
}

addServerLines() {
  local id
  for id in "${all[@]}"; do
    { members "${all[@]}" && printf '%s\n' initLimit=10 syncLimit=5; } >>"$home/$id/zoo.cfg"
    echo "$id" >"$home/$id/data/myid"
  done
}

# stop ID…: skips servers that are not running.
stop() {
  local id
  for id; do
    if [ -f "$home/$id/pid" ]; then
      crash "$id" || true
      rm "$home/$id/pid"
    fi
  done
}

# awaitMode PATTERN ID…: waits up to three minutes for each server to answer srvr with such a mode.
awaitMode() {
  local pattern=$1 id deadline
  shift
  for id; do
    deadline=$((SECONDS + 180))
    until [[ $(srvr "$id") =~ Mode:\ ($pattern) ]]; do
      ((SECONDS < deadline)) || fail "S$id does not answer with Mode: $pattern"
      sleep 0.5
    done
  done
}
startServing() { start "$@" && awaitMode '[a-z]+' "$@"; }

dataFolders() { find "$home/$1/data" "$home/$1/txlog" -maxdepth 1 -name version-2 2>/dev/null || true; }
copyFolders() {
  local id folder
  for id; do
    for folder in $(dataFolders "$id"); do cp -a "$folder" "$folder.copy"; done
  done
}
removeFolders() {
  local id
  for id; do dataFolders "$id" | xargs rm -r; done
}
dataFiles() { dataFolders "$1" | xargs -I{} find {} '(' -name 'snapshot.*' -o -name 'log.*' ')' "${@:2}"; }

# createNodes ID NAME COUNT
createNodes() {
  local i
  { for ((i = 1; i <= $3; i++)); do echo "create /$2-$i value-$i"; done && echo quit; } | client "$1"
  (($(grep -c "^Created /$2-" "$home/client") == $3)) || fail "could not write to S$1"
}

# readTree ID: all paths, and the values and metadata of the nodes to keep, from this server only.
readTree() {
  printf '%s\n' 'ls -R /' 'get -s /keep-1' 'get -s /keep-2' quit | client "$1" || true
  grep -E '^(/|value-|[a-zA-Z]+ = |Node does not exist)' "$home/client"
}

writeDataToKeep() {
  createNodes 1 keep 2
  expected=$(readTree 1)
  [[ $expected == *value-2* ]] || fail "could not read from S1"
}

# The faults. Each sets `kind`, the finding whose fix is rehearsed.

causeSeparateHistories() {
  local id
  kind=stand-alone
  startServing "${all[@]}"
  writeDataToKeep
  for id in "${rest[@]}"; do createNodes "$id" "other$id" $((4 + id)); done
}

overwriteFirstServer() {
  kind=overwritten
  startServing 1
  createNodes 1 later 3
  [[ $(readTree 1) != *value-2* ]] || fail "the data of S1 was not overwritten"
}

causeOverwriteByGrowing() {
  startServing 1
  writeDataToKeep
  stop 1
  addServerLines
  startServing "${rest[@]}"
  overwriteFirstServer
}

causeOverwriteByEmptying() {
  addServerLines
  startServing "${all[@]}"
  writeDataToKeep
  stop "${all[@]}"
  removeFolders "${rest[@]}"
  # A second election takes the emptied servers past the epoch of S1, which then gets a snapshot.
  startServing "${rest[@]}"
  stop "${rest[@]}"
  startServing "${rest[@]}"
  overwriteFirstServer
}

causeDamagedEpoch() {
  kind=database
  addServerLines
  startServing "${all[@]}"
  writeDataToKeep
  stop 1
  awaitMode '[a-z]+' "${rest[@]}"
  echo 0 >"$home/1/data/version-2/currentEpoch"
  start 1
  await 1 'Unable to load database on disk'
}

printedSteps() {
  local id
  mkdir "$home/collected"
  for id in "${all[@]}"; do
    cp "$home/$id/zookeeper.log" "$home/collected/zookeeper-$id.log"
    cp "$home/$id/zoo.cfg" "$home/collected/zoo-$id.cfg"
  done
  { ${ZK_ELECT:-node "$here/../../bin/zk-elect.cjs"} diagnose --lang en -f github "$home/collected" 2>"$home/warnings" || true; } |
    grep "title=$kind::" | sed 's/%0A/\n/g' | grep -E '^[0-9]+\. '
}

# perform STEP: does what one printed step says. "The source server" is S1.
perform() {
  local step=${1//the source server/S1} file limit
  local folders='the version-2 folders (in dataDir, and in dataLogDir if that is set)'
  case $step in
    "Choose the server whose data you want to keep."*) ;;
    "Stop the clients, then stop all servers.") stop "${all[@]}" ;;
    "On every server, copy $folders to a safe place.") copyFolders "${all[@]}" ;;
    "Write the same server.N lines into zoo.cfg on every server"*"initLimit=10 and syncLimit=5"*myid*) addServerLines ;;
    "On S1, remove from those folders every snapshot.* and log.* file whose hexadecimal suffix is greater than "*)
      limit=${step#*greater than }
      for file in $(dataFiles 1); do
        if ((16#${file##*.} > 16#${limit%%.*})); then rm "$file"; fi
      done
      ;;
    "On S1, remove from those folders every snapshot.* and log.* file last modified at or after "*)
      limit=${step#*at or after }
      dataFiles 1 -newermt "${limit%% (log time)*} UTC" -delete
      ;;
    "On all servers other than S1, remove those version-2 folders. Keep the myid files.") removeFolders "${rest[@]}" ;;
    "Start S1, then only as many other voting servers as make a quorum with S1: one more in an ensemble of three, two more in an ensemble of five.")
      # The highest ids are the hardest case: they win every tie.
      start 1 "${all[@]: -$((count / 2))}"
      ;;
    "Wait until S1 answers with Mode: leader"*)
      awaitMode leader 1
      [[ $(readTree 1) == "$expected" ]] || fail "S1 leads without the data"
      ;;
    "Start the remaining servers, then the clients.") start "${rest[@]:0:count/2}" ;;
    "Check that the other servers have a leader, and are a quorum without S1"*) awaitMode 'leader|follower' "${rest[@]}" ;;
    "Stop S1.") stop 1 ;;
    "On S1, copy $folders to a safe place.") copyFolders 1 ;;
    "On S1, remove those version-2 folders. Keep the myid file.") removeFolders 1 ;;
    "Start S1, and wait until S1 answers srvr with a Mode line.") startServing 1 ;;
    *) fail "unknown step: $step" ;;
  esac
}

configureAlone "${all[@]}"
case $scenario in
  join) causeSeparateHistories ;;
  rescue) causeOverwriteByGrowing ;;
  rescue-emptied) causeOverwriteByEmptying ;;
  resync) causeDamagedEpoch ;;
esac

mapfile -t steps < <(printedSteps)
((${#steps[@]} > 0)) || fail "diagnose printed no steps for a finding of kind $kind"
for step in "${steps[@]}"; do
  echo "$step"
  perform "${step#*. }"
done

awaitMode 'leader|follower' "${all[@]}"
for id in "${all[@]}"; do
  tree=$(readTree "$id")
  echo "S$id: $(grep '^/' <<<"$tree" | xargs)"
  [[ $tree == "$expected" ]] || fail "S$id does not have the tree that S1 had"
done
echo "PASSED: $scenario with $count servers"
