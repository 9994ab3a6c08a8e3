package io.coffer.gateway.feature.inspect.load;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Member;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.inspect.ProcessView.ProcessorUse;
import io.coffer.gateway.feature.inspect.Processes;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.peer.Peers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks for the cause while this gateway's requests stay slow, and shares it with the other gateways through a named value. It asks no other node
 * while requests are fast. Thread-safe, except for its job.
 */
public final class BottleneckWatch {
    private static final Logger LOG = LoggerFactory.getLogger(BottleneckWatch.class);
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** A cause outlasts two checks that miss it, because each measures the processors for only a second. */
    private static final long KEPT_MILLIS = Duration.ofSeconds(40).toMillis();

    private static final int MAX_STORED = 20;

    private final Dependencies dependencies;
    private final NamedValue<Map<Bottleneck, Long>, RequestException> stored;

    /** The causes that this gateway has found, with the times of their last checks. */
    private volatile Map<Bottleneck, Long> own = Map.of();

    private Optional<Bottleneck> suspected = Optional.empty();
    private boolean hasRows;

    /** @param disks the report of a node on its disks; empty if it does not answer */
    public record Dependencies(
            Load load,
            Processes processes,
            MetadataService metadata,
            Supplier<ClusterMap> map,
            Function<NodeId, Optional<List<DiskStatus>>> disks,
            InstantSource clock) {}

    public BottleneckWatch(Dependencies dependencies) {
        this.dependencies = dependencies;
        this.stored = new NamedValue<>(
                dependencies.metadata(),
                ValueNames.BOTTLENECKS,
                Map.of(),
                BottleneckWatch::decode,
                BottleneckWatch::encode);
    }

    public Job job() {
        return Job.every(JobKind.BOTTLENECKS, INTERVAL, this::step)
                .watching(dependencies.load().activity)
                .awakeWhile(() -> hasRows)
                .abandonedAfter(Duration.ZERO);
    }

    /** The causes that any gateway has found of late. */
    public List<Bottleneck> current() throws RequestException {
        return List.copyOf(recent(stored.read().value(), own).keySet());
    }

    /**
     * One step of the job. A check compares the last minute with measurements of the present, so it can err just after a fault has ended. Checks therefore
     * stop with the slow requests, and a cause counts only if two in a row find it.
     */
    public void step() {
        Load load = dependencies.load();
        hasRows = load.forgetIdle();
        boolean goesOn = load.slow.pollNew();
        Optional<SlowRequests.Minute> minute = load.slow.ifLasting(load.nowNanos());
        if (minute.isEmpty()) {
            suspected = Optional.empty();
        } else if (goesOn) {
            Optional<Bottleneck> found = examine(minute.get()).bottleneck();
            found.filter(_ -> found.equals(suspected)).ifPresent(this::share);
            suspected = found;
        }
    }

    private Diagnosis examine(SlowRequests.Minute minute) {
        Load load = dependencies.load();
        ClusterMap map = dependencies.map().get();
        List<Peers.Peer> nodes = dependencies.processes().all();
        Map<NodeId, ProcessorUse> processors = new HashMap<>();
        dependencies
                .processes()
                .measureProcessors(nodes)
                .given()
                .forEach((node, use) -> processors.put(node.id(), use));

        long now = load.nowNanos();
        return new Diagnosis(
                minute,
                map,
                load.disks.rows(_ -> true, map::label, now),
                accessTimes(map),
                processors,
                nodes.getFirst().id(),
                load.addresses
                        .mostDelaying(now)
                        .map(one -> one.getKey().getHostAddress())
                        .orElse(""),
                load.keys.mostDelaying(now).map(Map.Entry::getValue).orElse(""));
    }

    private Map<DiskId, Long> accessTimes(ClusterMap map) {
        Map<DiskId, Long> micros = new ConcurrentHashMap<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            map.disks().values().stream()
                    .filter(disk -> map.answers(new Member.Location(disk.node(), disk.id())))
                    .map(Disk::node)
                    .distinct()
                    .forEach(node -> threads.execute(() -> dependencies
                            .disks()
                            .apply(node)
                            .orElse(List.of())
                            .forEach(disk -> micros.put(disk.disk(), disk.accessMicros()))));
        }
        return micros;
    }

    private void share(Bottleneck found) {
        own = recent(own, Map.of(found, dependencies.clock().millis()));
        try {
            if (dependencies.metadata().hasReached(KnownVersions.RELEASE_0_6)) {
                stored.update(before -> recent(before, own));
            }
        } catch (RefusedException | RequestException e) {
            LOG.debug("cannot tell the other gateways why requests are slow", e);
        }
    }

    private Map<Bottleneck, Long> recent(Map<Bottleneck, Long> some, Map<Bottleneck, Long> others) {
        long now = dependencies.clock().millis();
        Map<Bottleneck, Long> newest = new LinkedHashMap<>();
        Stream.concat(some.entrySet().stream(), others.entrySet().stream())
                .filter(one -> Math.abs(now - one.getValue()) < KEPT_MILLIS)
                .sorted(Map.Entry.<Bottleneck, Long>comparingByValue().reversed())
                .limit(MAX_STORED)
                .forEach(one -> newest.putIfAbsent(one.getKey(), one.getValue()));
        return Collections.unmodifiableMap(newest);
    }

    private static ByteBuffer encode(Map<Bottleneck, Long> causes) {
        StringBuilder text = new StringBuilder();
        causes.forEach((cause, millis) -> text.append(millis + "\t" + cause.kind() + "\t" + cause.subject() + "\n"));
        return StandardCharsets.UTF_8.encode(text.toString());
    }

    /** Skips the kinds of later releases. */
    private static Map<Bottleneck, Long> decode(ByteBuffer bytes) {
        Map<Bottleneck, Long> causes = new HashMap<>();
        StandardCharsets.UTF_8
                .decode(bytes)
                .toString()
                .lines()
                .map(line -> line.split("\t", 3))
                .forEach(fields -> Stream.of(Bottleneck.Kind.values())
                        .filter(kind -> kind.name().equals(fields[1]))
                        .forEach(kind -> causes.put(new Bottleneck(kind, fields[2]), Long.parseLong(fields[0]))));
        return Map.copyOf(causes);
    }
}
