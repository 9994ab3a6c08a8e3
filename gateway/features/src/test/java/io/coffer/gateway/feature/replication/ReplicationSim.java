package io.coffer.gateway.feature.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.metadata.bucket.HoldDuration;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.object.EventHold;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.ManualTime;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.replication.link.Peer;
import io.coffer.gateway.store.remote.RemoteException;
import io.coffer.metaserver.memory.Interceptor;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Clients change the same keys at two or three sites that replicate to each other. Links are cut, calls and answers are lost, senders die between any
 * two calls, and the clocks differ by up to an hour. With an even seed, groups split between and within the steps. The seed decides the steps and the faults, but not the order of a turn's transfers.
 *
 * <p>Change logs also run full. No turn may remove a version, weaken a lock, bring a deleted version back, or count a version as sent that has not
 * arrived. In the end all sites must be equal, and the traffic must stop.
 */
@Tag(Suite.FEATURES)
@Tag(Suite.CI)
final class ReplicationSim {
    private static final int RUNS = 60;
    private static final int STEPS = 120;
    private static final int KEYS = 4;
    private static final int MAX_ROUNDS = 8;
    private static final long[] ONCE_FAILED = {1798536980956000011L};

    @Test
    void sitesConvergeAndTrafficStops() {
        Seeds.simulate("ReplicationSim", RUNS, ONCE_FAILED, seed -> {
            try (Run run = new Run(new Random(seed), seed % 2 == 0)) {
                run.play();
            }
        });
    }

    /** The fate of a call to another site. */
    private enum Fault {
        NONE,
        LOST_CALL,
        CUT_BODY,
        LOST_ANSWER,
        REFUSED
    }

    private record Direction(SimulatedSite from, SimulatedSite to) {}

    private static final class Run implements AutoCloseable {
        private final Random random;
        private final ManualTime time = new ManualTime(1_800_000_000_000L);
        private final List<SimulatedSite> sites = new ArrayList<>();
        private final AtomicInteger calls = new AtomicInteger();

        /** Whether clients also delete versions, release holds and bypass retentions. None of that may reach another site. */
        private final boolean attacks;

        /** The content of each acknowledged version. */
        private final Map<String, String> written = new HashMap<>();

        /** The versions that a site has made or resynchronised, and has not reported as sent since. No others may appear at the destination. */
        private final Map<Direction, Set<String>> owed = new HashMap<>();

        /** The versions that each site has had at any time. */
        private final Map<SimulatedSite, Set<String>> had = new HashMap<>();

        Run(Random random, boolean splits) throws RequestException {
            this.random = random;
            attacks = random.nextBoolean();
            int count = 2 + random.nextInt(2);
            for (int i = 0; i < count; i++) {
                sites.add(new SimulatedSite(
                        "site" + i, time, Duration.ofMinutes(30L * random.nextInt(3)), random.nextLong()));
            }
            for (SimulatedSite site : sites) {
                site.replicateTo(others(site), 1 + sites.indexOf(site));
                if (splits) {
                    List<String> keys = IntStream.range(0, KEYS)
                            .mapToObj(key -> "key" + key)
                            .toList();
                    site.intercept(
                            site.splits(keys, new Random(random.nextLong())).before(80, 5));
                }
            }
        }

        private List<SimulatedSite> others(SimulatedSite site) {
            return sites.stream().filter(other -> !other.equals(site)).toList();
        }

        private <T> T any(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }

        void play() throws Exception {
            for (int step = 0; step < STEPS; step++) {
                SimulatedSite site = any(sites);
                switch (random.nextInt(20)) {
                    case 0, 1, 2, 3, 4 ->
                        turn(
                                site,
                                any(others(site)),
                                random.nextInt(3) * 20,
                                random.nextInt(4) == 0 ? random.nextInt(30) : -1);
                    case 5 -> time.advance(Duration.ofSeconds(random.nextInt(120)));
                    case 6 -> resync(site, any(others(site)));
                    case 7 -> site.limitLog(random.nextBoolean());
                    default -> {
                        change(site, "key" + random.nextInt(KEYS), "content " + step);
                        Set<String> present = site.versions().keySet();
                        Set<String> made = new HashSet<>(present);
                        made.removeAll(had(site));
                        had(site).addAll(made);
                        for (SimulatedSite other : others(site)) {
                            owed(site, other).addAll(made);
                            owed(site, other).retainAll(present);
                        }
                    }
                }
            }
            sites.forEach(site -> site.intercept(Interceptor.NONE));
            settle();
            assertThat(owed.values()).as("the versions that were never sent").allMatch(Set::isEmpty);
            if (attacks) {
                for (SimulatedSite site : sites) {
                    for (SimulatedSite other : others(site)) {
                        resync(site, other);
                    }
                }
                settle();
            }
            requireEqualSites();
        }

        private Set<String> owed(SimulatedSite from, SimulatedSite to) {
            return owed.computeIfAbsent(new Direction(from, to), _ -> new HashSet<>());
        }

        private Set<String> had(SimulatedSite site) {
            return had.computeIfAbsent(site, _ -> new HashSet<>());
        }

        /** The pauses separate the versions that it covers from later ones. */
        private void resync(SimulatedSite site, SimulatedSite to) throws RequestException {
            time.advance(Duration.ofSeconds(1));
            site.resync(to);
            time.advance(Duration.ofSeconds(1));
            owed(site, to).addAll(site.versions().keySet());
        }

        private void change(SimulatedSite site, String key, String content) throws IOException, RequestException {
            List<ObjectVersion> versions = site.versions().values().stream()
                    .filter(one -> !one.deleteMarker())
                    .toList();
            int kind = random.nextInt(attacks ? 12 : 7);
            if (kind < 2 || versions.isEmpty()) {
                assertThat(written.put(key + " " + site.put(key, content), content))
                        .as("an id is given once")
                        .isNull();
                return;
            }
            ObjectVersion version = any(versions);
            // A longer governance retention and a shorter compliance one cannot be merged, so each key has one mode.
            RetentionMode mode =
                    version.key().hashCode() % 2 == 0 ? RetentionMode.COMPLIANCE : RetentionMode.GOVERNANCE;
            long until = time.millis() + Duration.ofDays(1 + random.nextInt(30)).toMillis();
            switch (kind) {
                case 2 -> site.delete(key, null);
                case 3, 4 ->
                    site.change(
                            version, new VersionChange.Tags(random.nextInt(4) == 0 ? Map.of() : Map.of("t", content)));
                case 5 -> site.change(version, new VersionChange.Retention(mode, until, anyEventHold(), false));
                case 6 -> site.change(version, new VersionChange.LegalHold(true));
                case 7 -> site.change(version, new VersionChange.LegalHold(false));
                case 8 -> site.change(version, new VersionChange.Retention(null, 0, true));
                default -> site.delete(version.key(), new VersionSelector.Exact(version.version()));
            }
        }

        /** A site may not have the hold that it releases yet, and the date then makes it a fixed retention. */
        private @Nullable EventHold anyEventHold() {
            return switch (random.nextInt(4)) {
                case 0 -> EventHold.on(new HoldDuration(1 + random.nextInt(30), 0));
                case 1 -> EventHold.OFF;
                default -> null;
            };
        }

        /**
         * Lets a site work for one destination, and checks that no site loses a version or a lock by that, or gets a deleted version back.
         *
         * @param life the number of steps after which the sender dies; negative for never
         */
        private void turn(SimulatedSite site, SimulatedSite to, int faultPercent, int life) throws Exception {
            Map<String, ObjectVersion> before = to.versions();
            long faults = random.nextLong();
            site.takeTurn(to, faulty(Peer.local(to.site(), to.bucket()), faults, faultPercent), life);
            Map<String, ObjectVersion> after = to.versions();
            assertThat(after.keySet()).containsAll(before.keySet());
            before.forEach((name, version) -> {
                VersionLock was = version.attributes().lock();
                VersionLock is = after.get(name).attributes().lock();
                // A release ends an event hold, but not the date that the hold had reached.
                VersionLock fixed = was.withRetention(was.mode(), was.retainedUntil(time.millis()));
                assertThat(is.retainsLike(fixed, time.millis()) && (is.hold() || !was.hold()))
                        .as("%s had %s, and has %s", name, was, is)
                        .isTrue();
            });
            Set<String> due = owed(site, to);
            assertThat(after.keySet())
                    .as("%s gets only versions that are owed to it", to.bucket().name())
                    .allMatch(name -> before.containsKey(name) || due.contains(name));
            had(to).addAll(after.keySet());
            Set<String> outstanding = site.outstanding(to);
            assertThat(due)
                    .as("a version counts as sent only if it has arrived")
                    .allMatch(name -> outstanding.contains(name) || had(to).contains(name));
            due.retainAll(outstanding);
        }

        private Peer faulty(Peer peer, long seed, int percent) {
            Map<String, Random> byKey = new ConcurrentHashMap<>();
            return new Peer() {
                @Override
                public byte[] send(String key, long length, Supplier<InputStream> frame)
                        throws IOException, RequestException {
                    calls.incrementAndGet();
                    Random fate = byKey.computeIfAbsent(key, _ -> new Random(seed ^ key.hashCode()));
                    return switch (fate.nextInt(100) < percent ? Fault.values()[1 + fate.nextInt(4)] : Fault.NONE) {
                        case NONE -> peer.send(key, length, frame);
                        case LOST_CALL -> throw new RemoteException("the call is lost");
                        case REFUSED -> throw new RemoteException(403, "AccessDenied", "the call is refused");
                        case CUT_BODY -> {
                            byte[] begin = frame.get().readNBytes(fate.nextInt((int) length));
                            assertThatThrownBy(() -> peer.send(key, length, () -> new ByteArrayInputStream(begin)))
                                    .isInstanceOfAny(IOException.class, RequestException.class);
                            throw new RemoteException("the connection is cut");
                        }
                        case LOST_ANSWER -> {
                            peer.send(key, length, frame);
                            throw new RemoteException("the answer is lost");
                        }
                    };
                }

                @Override
                public byte[] describe(byte[] question) throws IOException, RequestException {
                    calls.incrementAndGet();
                    if (Math.floorMod(seed, 100) < percent) {
                        throw new RemoteException("the link is cut");
                    }
                    return peer.describe(question);
                }

                @Override
                public InputStream open(ObjectVersion version, long offset, long length)
                        throws IOException, RequestException {
                    return peer.open(version, offset, length);
                }
            };
        }

        /** Runs without faults until a whole round makes no call. */
        private void settle() throws Exception {
            for (int round = 0; round == 0 || calls.getAndSet(0) > 0; round++) {
                assertThat(round).as("the traffic stops").isLessThan(MAX_ROUNDS);
                time.advance(Duration.ofHours(2));
                for (SimulatedSite site : sites) {
                    for (SimulatedSite other : others(site)) {
                        turn(site, other, 0, -1);
                    }
                }
            }
        }

        private void requireEqualSites() throws Exception {
            List<String> first = state(sites.getFirst());
            for (SimulatedSite site : sites) {
                assertThat(state(site)).containsExactlyElementsOf(first);
                assertThat(site.statuses()).hasSize(sites.size() - 1).allMatch(DestinationStatus::isCurrent);
                if (!attacks) {
                    assertThat(site.versions().keySet()).containsAll(written.keySet());
                }
            }
        }

        /** After an attack, a site may have a weaker lock than the others. */
        private List<String> state(SimulatedSite site) throws IOException, RequestException {
            List<String> lines = new ArrayList<>();
            for (Map.Entry<String, ObjectVersion> one : site.versions().entrySet()) {
                ObjectVersion version = one.getValue();
                if (!version.deleteMarker()) {
                    assertThat(site.read(version)).isEqualTo(written.get(one.getKey()));
                }
                lines.add(List.of(
                                one.getKey(),
                                version.latest(),
                                version.deleteMarker(),
                                version.etag(),
                                version.attributes().tags(),
                                attacks
                                        ? ""
                                        : withoutOwnDate(version.attributes().lock()))
                        .toString());
            }
            return lines;
        }

        /** Each site counts the duration of an event hold by itself. */
        private static VersionLock withoutOwnDate(VersionLock lock) {
            return lock.eventHold() == null ? lock : lock.withRetention(lock.mode(), 1, lock.eventHold());
        }

        @Override
        public void close() {
            sites.forEach(SimulatedSite::close);
        }
    }
}
