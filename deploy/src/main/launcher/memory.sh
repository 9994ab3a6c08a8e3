# Chooses the memory budget of a process, and the JVM's limits within it. The launchers read this file; MemoryBudget divides the rest.

# Lowers $budget to the limits of a control group and its ancestors. limit_by_group MOUNT GROUP FILE
limit_by_group() {
  group=${2%/}
  while :; do
    if [ -r "$1$group/$3" ] && read -r limit < "$1$group/$3"; then
      case $limit in
        "" | *[!0-9]* | ???????????????????*) ;; # unlimited
        *) budget=$((limit / 1048576 < budget ? limit / 1048576 : budget)) ;;
      esac
    fi
    case $group in
      */*) group=${group%/*} ;;
      *) return 0 ;;
    esac
  done
}

# Sets $budget, in MiB, from the host and the container. detect_budget COMMAND ROOT
detect_budget() {
  if [ -r "$2/proc/meminfo" ]; then
    read -r _ budget _ < "$2/proc/meminfo"
    budget=$((budget / 1024))
  else
    budget=$(($(/usr/sbin/sysctl -n hw.memsize 2> /dev/null || echo 6442450944) / 1048576))
  fi
  case $1 in
    gateway | metaserver | dataserver) budget=$((budget / 3)) ;; # the other two may run beside it
  esac
  [ -r "$2/proc/self/cgroup" ] || return 0
  while IFS=: read -r _ controllers own; do
    case ,$controllers, in
      ,,) limit_by_group "$2/sys/fs/cgroup" "$own" memory.max ;;
      *,memory,*) limit_by_group "$2/sys/fs/cgroup/memory" "$own" memory.limit_in_bytes ;;
    esac
  done < "$2/proc/self/cgroup"
}

# Ends the launcher. refuse_budget REASON
refuse_budget() {
  printf "coffer: variable COFFER_MEMORY: '%s' %s\n" "$COFFER_MEMORY" "$1" >&2
  exit 2
}

# Sets $budget, in MiB, from COFFER_MEMORY. The units mean the same as in DataSize.
parse_budget() {
  number=${COFFER_MEMORY%%[!0-9.]*}
  unit=${COFFER_MEMORY#"$number"}
  case $number:${unit# } in
    :* | .* | 0[0-9]* | *.*.* | ?????????????????*:*) unit=0 ;;
    *: | *:[Bb]) unit=1 ;;
    *:[Kk][Bb]) unit=1000 ;;
    *:[Mm][Bb]) unit=1000000 ;;
    *:[Gg][Bb]) unit=1000000000 ;;
    *:[Tt][Bb]) unit=1000000000000 ;;
    *:[Kk][Ii] | *:[Kk][Ii][Bb]) unit=$((1 << 10)) ;;
    *:[Mm][Ii] | *:[Mm][Ii][Bb]) unit=$((1 << 20)) ;;
    *:[Gg][Ii] | *:[Gg][Ii][Bb]) unit=$((1 << 30)) ;;
    *:[Tt][Ii] | *:[Tt][Ii][Bb]) unit=$((1 << 40)) ;;
    *:[KkMmGgTt])
      number=$(echo "$COFFER_MEMORY" | tr kmgt KMGT)
      refuse_budget "is ambiguous: write ${number}B for powers of 1000, or ${number}iB for powers of 1024"
      ;;
    *) unit=0 ;;
  esac
  [ "$unit" -gt 0 ] || refuse_budget "is not a size such as 4 GiB"
  whole=${number%.*}
  [ "$whole" -le $(((1 << 50) / unit)) ] || refuse_budget "is too large"
  fraction=${number#"$whole"}
  # The leading 1 keeps the shell from reading the digits as octal.
  millionths=$(($(printf '1%.6s' "${fraction#.}000000") - 1000000))
  budget=$(((whole * unit + millionths * unit / 1000000) / 1048576))
  [ "$budget" -ge 512 ] || refuse_budget "is less than the smallest budget, 512 MiB"
}

# Sets $own_heap, in MiB, from the last -Xmx in COFFER_JAVA_OPTS, or to 0. The JVM reports a malformed size.
parse_heap() {
  own_heap=0
  for option in ${COFFER_JAVA_OPTS-}; do
    size=${option#-Xmx}
    size=${size%%[!0-9]*}
    case $size:${option#"-Xmx$size"} in
      :* | 0*) ;;
      *:[gG]) own_heap=$((size * 1024)) ;;
      *:[mM]) own_heap=$size ;;
      *:[kK]) own_heap=$((size / 1024)) ;;
      *:) own_heap=$((size / 1048576)) ;;
    esac
  done
}

# Adds to $memory_flags if the kernel grants huge pages only on request. request_huge_pages ROOT
request_huge_pages() {
  setting=$1/sys/kernel/mm/transparent_hugepage/enabled
  [ -r "$setting" ] && read -r modes < "$setting" || return 0
  case $modes in
    *"[madvise]"*) memory_flags="$memory_flags -XX:+UseTransparentHugePages" ;;
  esac
}

# Sets $memory_flags. ROOT precedes the paths of the kernel's files, for tests. choose_memory COMMAND [ROOT]
choose_memory() {
  if [ -n "${COFFER_MEMORY-}" ]; then parse_budget; else detect_budget "$1" "${2-}"; fi
  budget=$((budget > 512 ? budget : 512))
  # The class cache fits only heaps below 32 GiB.
  heap=$((budget < 1536 ? budget / 3 : budget < 4096 ? 512 : budget < 131072 ? budget / 8 : 16384))
  # The pools of all three roles together take a little more than half of a small budget. Those of repair grow with the heap.
  direct=$((budget / 2 + 256))
  parse_heap
  memory_flags="-Dcoffer.memory=$((budget * 1048576)) -Xmx${heap}m -XX:MaxDirectMemorySize=$((own_heap > direct ? own_heap : direct))m"
  case $1 in
    # A single node stays without them, because they add over 100 MiB to an idle process.
    node | gateway | metaserver | dataserver) [ "$budget" -lt 4096 ] || request_huge_pages "${2-}" ;;
  esac
}
