package io.coffer.metaserver.background.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.Volume;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.UploadId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.KeyOrder;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply.Entry;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.GetUsage;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.PartitionSettings;
import io.coffer.common.metadata.bucket.PolicyChange;
import io.coffer.common.metadata.bucket.RecoveryWindow;
import io.coffer.common.metadata.bucket.UsageReply;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.CompleteReply;
import io.coffer.common.metadata.object.ComposeSource;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.DeleteReply;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectCondition;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.split.Cut;
import io.coffer.common.metadata.upload.PartName;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.common.time.WallClock;
import io.coffer.metaserver.background.MemoryCluster;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The clients of {@link SplitSim}, with a model of all that was acknowledged to them. Half of their calls use a layout that may be outdated. */
public final class SplitClients {
    static final List<String> BUCKETS = List.of("plain", "versioned", "logged");

    private static final List<String> LETTERS = List.of("a", "b", "/", "\0", "\uFFFD", "\uD83D\uDE00");

    /** A version or a delete marker, with its extents in their order. */
    private record Version(VersionId id, boolean marker, long size, List<ExtentId> extents) {}

    private record Name(String bucket, String key) {}

    /** A range of keys whose clients rely on renames. */
    record Renamed(String bucket, Partition partition) {}

    private record OpenUpload(Name name, UploadId id, List<ExtentId> part) {}

    @FunctionalInterface
    private interface Call {
        void to(GroupId group, PartitionRef partition) throws RefusedException;
    }

    private final MemoryCluster cluster;
    private final MemoryMetadata metadata;
    private final Volume volume;
    private final WallClock clock;
    private final Random random;
    private final Map<String, Bucket> known = new HashMap<>();
    private final Map<Name, List<Version>> versions = new LinkedHashMap<>();
    private final List<OpenUpload> uploads = new ArrayList<>();
    private final Deque<ExtentSlice> written = new ArrayDeque<>();
    private final Set<ExtentId> uncommitted = new HashSet<>();

    /** The partitions in which a rename or a composition has succeeded, as they were then. */
    private final Set<Renamed> renamed = new HashSet<>();

    final SplitConsumer consumer;

    /** The versions that the recovery windows keep, and the versions of all keys at some moments. */
    private final Map<Name, List<Version>> kept = new HashMap<>();

    private final Map<Long, Map<Name, List<Version>>> moments = new LinkedHashMap<>();
    private boolean hasWindows;

    SplitClients(MemoryCluster cluster, Volume volume, WallClock clock, Random random) {
        this.cluster = cluster;
        this.metadata = cluster.metadata;
        this.volume = volume;
        this.clock = clock;
        this.random = random;
        BUCKETS.forEach(name -> known.put(name, metadata.given().bucket(name, TestGroup.OWNER)));
        for (Bucket bucket : List.of(known.get("versioned"), known.get("logged"))) {
            Partition only = bucket.partitions().getFirst();
            metadata.execute(
                    only.group(),
                    new PartitionCommand.ApplySettings(
                            bucket.id(), only.id(), new PartitionSettings(Versioning.ENABLED, ObjectLock.OFF, 2)));
        }
        consumer = new SplitConsumer(metadata, known.get("logged"));
    }

    /** Sets the windows of all buckets. No group may be paused. */
    void setWindows(RecoveryWindow window) {
        for (String name : BUCKETS) {
            Bucket bucket = metadata.bucket(name);
            PartitionSettings settings = new PartitionSettings(
                    versioning(new Name(name, "")),
                    ObjectLock.OFF,
                    window.isOn() ? 3 : 4,
                    PolicyChange.NONE,
                    List.of(),
                    window,
                    false);
            bucket.partitions()
                    .forEach(partition -> metadata.execute(
                            partition.group(),
                            new PartitionCommand.ApplySettings(bucket.id(), partition.id(), settings)));
        }
        hasWindows = window.isOn();
        kept.clear();
        moments.clear();
    }

    /** Remembers a moment that lies between two commands in every group. */
    void noteMoment(long micros) {
        if (hasWindows) {
            moments.put(
                    micros,
                    versions.keySet().stream().collect(Collectors.toMap(name -> name, name -> List.copyOf(of(name)))));
        }
    }

    private void remove(Name name, List<Version> removed) {
        if (hasWindows) {
            kept.computeIfAbsent(name, _ -> new ArrayList<>()).addAll(removed);
        }
        of(name).removeAll(List.copyOf(removed));
    }

    String anyKey() {
        return IntStream.rangeClosed(0, random.nextInt(3))
                .mapToObj(_ -> any(LETTERS))
                .collect(Collectors.joining());
    }

    private <T> T any(List<T> items) {
        return items.get(random.nextInt(items.size()));
    }

    void step() {
        Name name = random.nextBoolean() && !versions.isEmpty()
                ? any(List.copyOf(versions.keySet()))
                : new Name(any(BUCKETS), anyKey());
        switch (random.nextInt(14)) {
            case 0, 1, 2 -> put(name);
            case 3, 4, 5 -> copy(name, new Name(any(BUCKETS), anyKey()));
            case 6 -> append(name);
            case 7 -> beginUpload(name);
            case 8, 9 -> continueUpload();
            case 10 -> consumer.deliver(any(metadata.map().bucketGroups()));
            case 11 -> {
                read(name);
                if (random.nextInt(10) == 0) {
                    renameOrCompose(name);
                }
            }
            default -> delete(name);
        }
    }

    private void call(Name name, Call call) {
        if (random.nextBoolean()) {
            known.put(name.bucket(), metadata.bucket(name.bucket()));
        }
        Bucket bucket = known.get(name.bucket());
        Partition partition = partitionOf(bucket, name.key());
        try {
            call.to(partition.group(), ref(bucket, partition));
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.WRONG_PARTITION) {
                assertThat(partitionOf(metadata.bucket(name.bucket()), name.key()))
                        .as("the system group knows the new layout")
                        .isNotEqualTo(partition);
            } else {
                assertThat(e.refusal()).isIn(Refusal.SPLITTING, Refusal.EXTENT_TOO_OLD);
            }
        }
    }

    private static Partition partitionOf(Bucket bucket, String key) {
        return bucket.partitions().stream()
                .filter(one -> one.contains(key))
                .findFirst()
                .orElseThrow();
    }

    public static PartitionRef ref(Bucket bucket, Partition partition) {
        return new PartitionRef(bucket.id(), partition.id(), partition.epoch());
    }

    private static Versioning versioning(Name name) {
        return name.bucket().equals("plain") ? Versioning.UNVERSIONED : Versioning.ENABLED;
    }

    /** An extent that was written some steps ago, by a gateway whose clock may be ahead. */
    private ExtentSlice extent() {
        while (written.size() < 3) {
            ExtentId id = ExtentId.create(
                    clock.millis()
                            + (random.nextInt(4) == 0 ? Duration.ofDays(2).toMillis() : 0),
                    random);
            cluster.write(volume, id);
            uncommitted.add(id);
            written.add(new ExtentSlice(id, volume.id(), new GroupId(1), 1, 0, 1));
        }
        return written.remove();
    }

    private List<Version> of(Name name) {
        return versions.getOrDefault(name, List.of());
    }

    private @Nullable Version current(Name name) {
        return of(name).isEmpty() || of(name).getLast().marker() ? null : of(name).getLast();
    }

    private void add(Name name, Version version) {
        List<Version> all = versions.computeIfAbsent(name, _ -> new ArrayList<>());
        if (!all.isEmpty()) {
            assertThat(version.id()).isGreaterThan(all.getLast().id());
        }
        if (versioning(name) == Versioning.UNVERSIONED) {
            remove(name, all);
        }
        all.add(version);
        version.extents().forEach(uncommitted::remove);
        if (name.bucket().equals("logged")) {
            consumer.expect(name.key(), version.id());
        }
    }

    private void put(
            GroupId group, PartitionRef partition, Name name, Payload payload, long size, List<ExtentId> extents)
            throws RefusedException {
        PutReply reply = metadata.attempt(
                group,
                new ObjectCommand.PutObject(
                        partition,
                        name.key(),
                        TestGroup.OWNER,
                        TestGroup.ETAG,
                        size,
                        null,
                        ObjectAttributes.EMPTY,
                        payload,
                        WriteCondition.NONE,
                        versioning(name)));
        add(name, new Version(reply.version(), false, size, extents));
    }

    private void put(Name name) {
        call(name, (group, partition) -> {
            if (random.nextInt(4) == 0) {
                put(group, partition, name, new Payload.Inline(ByteBuffer.allocate(3)), 3, List.of());
            } else {
                ExtentSlice slice = extent();
                put(group, partition, name, new Payload.Extents(List.of(slice)), 1, List.of(slice.extent()));
            }
        });
    }

    /** A copy within a group shares its extents, and a later split may part the two. */
    private void copy(Name from, Name to) {
        Version source = current(from);
        Bucket bucket = metadata.bucket(from.bucket());
        Partition there = partitionOf(bucket, from.key());
        call(to, (group, partition) -> {
            if (source != null && there.group().equals(group)) {
                put(
                        group,
                        partition,
                        to,
                        new Payload.Shared(ref(bucket, there), from.key(), source.id(), 0, source.size()),
                        source.size(),
                        source.extents());
            }
        });
    }

    static ObjectCommand.RenameObject renaming(PartitionRef partition, String source, String key) {
        return new ObjectCommand.RenameObject(
                partition,
                source,
                null,
                ObjectCondition.NONE,
                key,
                ObjectCondition.NONE,
                Versioning.UNVERSIONED,
                TestGroup.OWNER,
                null);
    }

    static ObjectCommand.ComposeObject composing(
            PartitionRef partition, String source, String key, Versioning versioning) {
        return new ObjectCommand.ComposeObject(
                partition,
                key,
                TestGroup.OWNER,
                List.of(new ComposeSource(source, VersionSelector.LATEST, "")),
                ObjectAttributes.EMPTY,
                WriteCondition.NONE,
                versioning);
    }

    /** Uses one of the objects in the partition that a cut is about to divide. */
    void renameOrComposeIn(Cut cut) {
        versions.keySet().stream()
                .filter(name -> current(name) != null)
                .filter(name -> partitionOf(metadata.bucket(name.bucket()), name.key())
                        .id()
                        .equals(cut.partition()))
                .findFirst()
                .ifPresent(this::renameOrCompose);
    }

    /** Only the bucket without versioning renames, because the reply does not name the delete marker. */
    private void renameOrCompose(Name from) {
        Version source = current(from);
        Name to = new Name(from.bucket(), from.key() + any(LETTERS));
        call(from, (group, partition) -> {
            Partition range = partitionOf(known.get(from.bucket()), from.key());
            if (source == null || !range.contains(to.key())) {
                return;
            }
            VersionId id;
            if (versioning(from) == Versioning.UNVERSIONED) {
                id = metadata.attempt(group, renaming(partition, from.key(), to.key()))
                        .version();
                remove(from, of(from));
            } else {
                id = metadata.attempt(group, composing(partition, from.key(), to.key(), Versioning.ENABLED))
                        .version();
            }
            add(to, new Version(id, false, source.size(), source.extents()));
            renamed.add(new Renamed(from.bucket(), range));
        });
    }

    Set<Renamed> renamed() {
        return renamed;
    }

    private void append(Name name) {
        Version before = current(name);
        if (before == null || versioning(name) != Versioning.UNVERSIONED) {
            return;
        }
        call(name, (group, partition) -> {
            ExtentSlice slice = extent();
            CompleteReply reply = metadata.attempt(
                    group,
                    new ObjectCommand.AppendObject(
                            partition,
                            name.key(),
                            TestGroup.OWNER,
                            TestGroup.ETAG,
                            1,
                            List.of(),
                            false,
                            ObjectAttributes.EMPTY,
                            new Payload.Extents(List.of(slice)),
                            WriteCondition.NONE,
                            versioning(name),
                            before.size()));
            add(
                    name,
                    new Version(
                            reply.version(),
                            false,
                            before.size() + 1,
                            Stream.concat(before.extents().stream(), Stream.of(slice.extent()))
                                    .toList()));
        });
    }

    private void beginUpload(Name name) {
        call(name, (group, partition) -> {
            UploadId id = UploadId.create(clock.millis(), random);
            metadata.attempt(
                    group,
                    new UploadCommand.CreateUpload(
                            partition,
                            name.key(),
                            id,
                            TestGroup.OWNER,
                            TestGroup.OWNER,
                            ObjectAttributes.EMPTY,
                            null,
                            null));
            uploads.add(new OpenUpload(name, id, new ArrayList<>()));
        });
    }

    private void continueUpload() {
        if (uploads.isEmpty()) {
            return;
        }
        OpenUpload upload = any(uploads);
        String key = upload.name().key();
        call(upload.name(), (group, partition) -> {
            if (upload.part().isEmpty() || random.nextInt(3) == 0) {
                ExtentSlice slice = extent();
                metadata.attempt(
                        group,
                        new UploadCommand.PutPart(
                                partition,
                                key,
                                upload.id(),
                                1,
                                TestGroup.ETAG,
                                1,
                                null,
                                new Payload.Extents(List.of(slice))));
                upload.part().clear();
                upload.part().add(slice.extent());
                uncommitted.remove(slice.extent());
                return;
            }
            if (random.nextInt(4) == 0) {
                metadata.attempt(group, new UploadCommand.AbortUpload(partition, key, upload.id()));
            } else {
                CompleteReply reply = metadata.attempt(
                        group,
                        new UploadCommand.CompleteUpload(
                                partition,
                                key,
                                upload.id(),
                                List.of(new PartName(1, TestGroup.ETAG, null)),
                                -1,
                                null,
                                WriteCondition.NONE,
                                versioning(upload.name()),
                                false,
                                null));
                add(upload.name(), new Version(reply.version(), false, 1, upload.part()));
            }
            uploads.remove(upload);
        });
    }

    private void delete(Name name) {
        if (of(name).isEmpty()) {
            return;
        }
        Version version = any(of(name));
        boolean hides = versioning(name) == Versioning.ENABLED && random.nextInt(3) == 0;
        VersionSelector selector =
                hides || versioning(name) == Versioning.UNVERSIONED ? null : new VersionSelector.Exact(version.id());
        call(name, (group, partition) -> {
            DeleteReply reply = metadata.attempt(
                    group,
                    new ObjectCommand.DeleteObject(
                            partition, TestGroup.target(name.key(), selector), versioning(name), TestGroup.OWNER));
            if (hides) {
                add(name, new Version(reply.version(), true, 0, List.of()));
            } else {
                remove(name, List.of(version));
            }
        });
    }

    /** A group that answers at all must give the newest version. */
    private void read(Name name) {
        Version expected = current(name);
        if (expected != null) {
            call(name, (group, partition) -> {
                ByteSelection all = new ByteSelection.Range(0, Long.MAX_VALUE);
                ObjectReply found = metadata.attempt(
                        group, new ObjectQuery.GetObject(partition, name.key(), VersionSelector.LATEST, all));
                assertThat(found.version().version()).isEqualTo(expected.id());
                assertThat(found.runs().stream()
                                .filter(DataRun.ExtentRun.class::isInstance)
                                .map(run -> ((DataRun.ExtentRun) run).slice().extent())
                                .toList())
                        .isEqualTo(expected.extents());
            });
        }
    }

    /** The extents of the versions and parts in some groups. */
    Set<ExtentId> extents(Predicate<GroupId> groups) {
        Map<String, Bucket> buckets = BUCKETS.stream().collect(Collectors.toMap(name -> name, metadata::bucket));
        Predicate<Name> isThere = name ->
                groups.test(partitionOf(buckets.get(name.bucket()), name.key()).group());
        Set<ExtentId> extents = new HashSet<>();
        versions.keySet().stream()
                .filter(isThere)
                .flatMap(name -> Stream.concat(of(name).stream(), kept.getOrDefault(name, List.of()).stream()))
                .forEach(version -> extents.addAll(version.extents()));
        uploads.stream().filter(upload -> isThere.test(upload.name())).forEach(upload -> extents.addAll(upload.part()));
        return extents;
    }

    Set<ExtentId> uncommitted() {
        return uncommitted;
    }

    /** Compares the counters and the listing of each partition that answers with the model. */
    void checkPartitions() {
        for (String name : BUCKETS) {
            Bucket bucket = metadata.bucket(name);
            for (Partition partition : bucket.partitions()) {
                try {
                    check(bucket, partition);
                } catch (RefusedException e) {
                    assertThat(e.refusal()).isEqualTo(Refusal.SPLITTING);
                }
            }
        }
    }

    private void check(Bucket bucket, Partition partition) throws RefusedException {
        Predicate<Name> isThere = name -> name.bucket().equals(bucket.name()) && partition.contains(name.key());
        List<Name> names = versions.keySet().stream()
                .filter(isThere)
                .sorted(Comparator.comparing(Name::key, KeyOrder::compare))
                .toList();
        List<Version> all =
                names.stream().flatMap(name -> of(name).reversed().stream()).toList();
        List<OpenUpload> open =
                uploads.stream().filter(upload -> isThere.test(upload.name())).toList();
        long uploaded = open.stream().mapToLong(upload -> upload.part().size()).sum();
        long markers = all.stream().filter(Version::marker).count();
        UsageReply usage = metadata.attempt(partition.group(), new GetUsage(ref(bucket, partition)));
        // RowInvariants checks the kept bytes.
        assertThat(usage)
                .isEqualTo(new UsageReply(
                        names.stream().filter(name -> current(name) != null).count(),
                        all.size() - markers,
                        markers,
                        open.size(),
                        all.stream().mapToLong(Version::size).sum() + uploaded,
                        names.stream()
                                .mapToLong(name ->
                                        kept.getOrDefault(name, List.of()).size())
                                .sum(),
                        usage.keptBytes(),
                        uploaded));
        checkListing(partition, ref(bucket, partition), all);
        if (!moments.isEmpty()) {
            long moment = any(List.copyOf(moments.keySet()));
            checkListing(
                    partition,
                    new PartitionRef(bucket.id(), partition.id(), partition.epoch(), 0, null, moment, ""),
                    names.stream()
                            .flatMap(name -> moments.get(moment).getOrDefault(name, List.of()).reversed().stream())
                            .toList());
        }
    }

    private void checkListing(Partition partition, PartitionRef ref, List<Version> all) throws RefusedException {
        assertThat(metadata
                        .attempt(
                                partition.group(),
                                new ObjectQuery.ListVersions(ref, "", "", "", null, Query.MAX_PAGE, false, null))
                        .entries()
                        .stream()
                        .map(entry ->
                                ((Entry.Item<ObjectVersion>) entry).value().version())
                        .toList())
                .isEqualTo(all.stream().map(Version::id).toList());
    }
}
