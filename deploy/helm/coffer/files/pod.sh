# Starts, stops and recovers a pod of a cluster: pod.sh start | pod.sh await-turn SECONDS | pod.sh recover OPTIONS | pod.sh join LINE
# During an upgrade, the pods of the former release run this file too, with their own image and variables.
set -u

# Written by 'coffer pod' in the init container.
set -a
. /run/coffer/variables
set +a

# Returns the last answer of 'upgrade next'. The wait also ends if this pod does not answer, or if its name is gone because the release is being uninstalled.
await() {
  failures=0
  while [ "$failures" -lt 3 ] && [ "$(date +%s)" -lt "$deadline" ]; do
    coffer admin upgrade next "$@" --wait 10s --admin http://127.0.0.1:9102
    case $? in
      0) return 0 ;;
      4) return 4 ;;
      3) getent hosts "$COFFER_RAFT_ADVERTISE" > /dev/null && failures=0 || failures=$((failures + 1)) ;;
      *) failures=$((failures + 1)) ;;
    esac
  done
  return 1
}

case $1 in
  start)
    if [ -e /config/recovery ]; then
      echo "The value 'recovery' is set, so this pod waits for 'sh /config/pod.sh recover' or 'join'."
    fi
    while [ -e /config/recovery ] && [ ! -e /tmp/recovered ]; do sleep 2; done
    exec coffer node --config /config/coffer.yaml
    ;;
  recover | join)
    coffer "$@" --config /config/coffer.yaml && touch /tmp/recovered && rm -f /tmp/recovery.key
    ;;
  await-turn)
    deadline=$(($(date +%s) + $2))
    await "$COFFER_NODE_LOCATION"
    # A host that the cluster can never spare may have several pods, and only this one stops.
    if [ $? -eq 4 ]; then
      for role in dataserver metaserver; do
        await --node "$COFFER_NODE_NAME-$role"
        [ $? -ne 1 ] || break
      done
    fi
    exit 0
    ;;
esac
