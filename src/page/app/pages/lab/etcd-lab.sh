#!/usr/bin/env bash
# Breaks a temporary etcd cluster on six local ports. Usage: bash etcd-lab.sh [FIRST_PORT]
port=${1:-14791} urls=() pids=()
fail() { echo "$*" >&2; exit 1; }
hash etcd etcdctl 2>/dev/null || fail 'Install etcd and etcdctl first: https://etcd.io/docs/v3.5/install/'
[[ $port =~ ^[1-9][0-9]+$ && $port -ge 1024 && $port -le 65530 ]] || fail "Expected a port from 1024 to 65530, not $port."
for p in $(seq "$port" $((port + 5))); do
  (: <"/dev/tcp/127.0.0.1/$p") 2>/dev/null && fail "Port $p is taken. Choose another first port: bash $0 PORT"
  urls+=("http://127.0.0.1:$p") # Three for clients, then three for the servers' own messages.
done
data=$(mktemp -d) || exit
trap 'exec 2>/dev/null; kill -9 $(jobs -p); wait; rm -rf "$data"' EXIT # Stops the servers, however the lab ends.
trap 'exit 1' INT TERM HUP

# "env -i" hides your own etcd and proxy settings. The long election timeout gives a slow computer time for step 3.
start() {
  env -i PATH="$PATH" etcd --name "s$1" --data-dir "$data/$1" --pre-vote --election-timeout 3000 \
    --{listen,advertise}-client-urls="${urls[$1]}" --{listen,initial-advertise}-peer-urls="${urls[$1 + 3]}" \
    --initial-cluster "s0=${urls[3]},s1=${urls[4]},s2=${urls[5]}" >>"$data/log" 2>&1 &
  pids[$1]=$!
}
crash() { kill -9 "${pids[$1]}"; wait "${pids[$1]}"; unset "pids[$1]"; } 2>/dev/null
ask() { env -i PATH="$PATH" etcdctl --endpoints "${urls[$1]}" --command-timeout 5s "${@:2}" 2>&1 | tail -n 1; }
find_roles() { # Sets $leader and $follower. The only "true" in a server's status means "is leader".
  local deadline=$((SECONDS + 60)); leader=''
  until [[ $leader ]]; do
    ((SECONDS < deadline)) || fail "No leader after 60 s. Is your etcd 3.4 or newer? It said: $(tail -n 1 "$data/log")"
    sleep 1
    for n in "${!pids[@]}"; do if [[ $(ask "$n" endpoint status) == *true,* ]]; then leader=$n; else follower=$n; fi; done
  done
}

echo '1. Start three servers, and write x=1.';      start 0; start 1; start 2; find_roles; ask "$leader" put x 1
echo '2. Kill the leader, and write x=2.';          crash "$leader"; find_roles; ask "$leader" put x 2
echo '3. Kill the last follower, and write x=3.';   crash "$follower"; ask "$leader" put x 3
echo '4. Read x with a quorum (linearizable).';     ask "$leader" get x
echo '5. Read x from one server (serializable).';   ask "$leader" get x --consistency=s
echo '6. Restart that follower. Is x now 2 or 3?';  start "$follower"; find_roles; ask "$leader" get x
