# Starts and stops a pod of a cluster: pod.sh start | pod.sh await-turn SECONDS
set -u

case $1 in
  start)
    # Written by 'coffer pod' in the init container.
    set -a
    . /run/coffer/variables
    exec coffer node --config /config/coffer.yaml
    ;;
  await-turn)
    # The wait also ends if this pod does not answer, or if its name is gone because the release is being uninstalled.
    deadline=$(($(date +%s) + $2))
    failures=0
    while [ "$failures" -lt 3 ] && [ "$(date +%s)" -lt "$deadline" ]; do
      coffer admin upgrade next "$COFFER_NODE_LOCATION" --wait 10s --admin http://127.0.0.1:9102
      case $? in
        0 | 4) break ;;
        3) getent hosts "$COFFER_RAFT_ADVERTISE" > /dev/null && failures=0 || failures=$((failures + 1)) ;;
        *) failures=$((failures + 1)) ;;
      esac
    done
    ;;
esac
