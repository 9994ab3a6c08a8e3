package io.coffer.gateway.feature.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.change.ChangeLogsReply;
import io.coffer.common.metadata.change.ChangeQuery;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.replica.ReplicaCommand;
import io.coffer.common.metadata.replica.SourceEntry;
import io.coffer.common.time.ManualTime;
import io.coffer.gateway.access.share.DocumentMemory;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.replication.adopt.Adoption;
import io.coffer.gateway.feature.replication.adopt.Adoptions;
import io.coffer.gateway.feature.replication.link.OwnSite;
import io.coffer.gateway.feature.replication.link.Peer;
import io.coffer.gateway.feature.replication.link.ReplicaFrame;
import io.coffer.gateway.feature.replication.transfer.SetAside;
import io.coffer.gateway.store.placement.BackgroundRoom;
import io.coffer.gateway.store.remote.RemoteException;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.state.change.BucketLog;
import io.coffer.proto.metadata.ReplicaMessages;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.json.JsonMapper;

/** The replication and the adoption of a bucket whose group is cut at the key {@code m}. */
class SplitReplicationTest {
    private static final GroupId PARENT = GroupId.ONLY_BUCKETS;

    /** The group is cut during the transfer of this key, which lasts until it is interrupted. */
    private static final String ENDLESS = "without end";

    private final ManualTime time = new ManualTime(1_800_000_000_000L);
    private final List<String> sent = new CopyOnWriteArrayList<>();
    private final Set<String> refused = ConcurrentHashMap.newKeySet();

    @AutoClose
    private final SimulatedSite source = new SimulatedSite("site0", time, Duration.ZERO, 1);

    @AutoClose
    private final SimulatedSite destination = new SimulatedSite("site1", time, Duration.ZERO, 2);

    SplitReplicationTest() throws RequestException {}

    private void put(String... keys) throws Exception {
        for (String key : keys) {
            source.put(key, key);
        }
    }

    private GroupId cut() {
        GroupId child = source.groups().splits().cut("site0", "m");
        time.advance(Duration.ofMinutes(1));
        return child;
    }

    /** Returns the keys that a group has tried to send. */
    private List<String> turn(GroupId group) throws Exception {
        Peer peer = Peer.local(destination.site(), destination.bucket());
        sent.clear();
        source.takeTurn(
                group,
                destination,
                new Peer() {
                    @Override
                    public byte[] send(String key, long length, Supplier<InputStream> frame)
                            throws IOException, RequestException {
                        sent.add(key);
                        if (key.equals(ENDLESS)) {
                            cut();
                            while (!Thread.currentThread().isInterrupted()) {
                                LockSupport.park();
                            }
                            throw new InterruptedIOException();
                        }
                        if (refused.contains(key)) {
                            throw new RemoteException(403, "AccessDenied", "the key is refused");
                        }
                        return peer.send(key, length, frame);
                    }

                    @Override
                    public byte[] describe(byte[] question) throws IOException, RequestException {
                        return peer.describe(question);
                    }

                    @Override
                    public InputStream open(ObjectVersion version, long offset, long length)
                            throws IOException, RequestException {
                        return peer.open(version, offset, length);
                    }
                },
                -1);
        return List.copyOf(sent);
    }

    private DestinationStatus status() throws Exception {
        return source.statuses().getFirst();
    }

    @Test
    void eachGroupScansOnlyItsOwnKeys() throws Exception {
        put("a", "l", "m", "m", "z");
        source.replicateTo(List.of(destination), 1);
        GroupId child = cut();
        assertThat(turn(PARENT)).containsExactlyInAnyOrder("a", "l");
        assertThat(status().isCurrent()).isFalse();
        assertThat(turn(child)).containsExactlyInAnyOrder("m", "m", "z");
        assertThat(status().isCurrent()).isTrue();
    }

    @Test
    void withoutMemoryForAWideWindowAllVersionsAreStillSent() throws Exception {
        String[] keys = IntStream.range(0, 2 * OwnSite.NARROW_WINDOW + 1)
                .mapToObj(i -> "k" + i)
                .toArray(String[]::new);
        put(keys);
        source.replicateTo(List.of(destination), 1);
        assertThat(turn(PARENT)).containsExactlyInAnyOrder(keys);
        assertThat(source.site().shares().transferWindows().metrics().value("coffer.request.memory.bytes"))
                .isZero();

        while (source.site().tryWindow(source.bucket(), 256) != null) {}
        put(keys);
        assertThat(turn(PARENT)).as("from the log").containsExactlyInAnyOrder(keys);
        source.resync(destination);
        assertThat(turn(PARENT)).as("from a scan").hasSize(2 * keys.length);
        assertThat(status().isCurrent()).isTrue();
        assertThat(destination.versions().keySet()).isEqualTo(source.versions().keySet());
    }

    @Test
    void theHeadOfAReplicaIsCountedBeforeItIsParsed() throws Exception {
        assertThat(refusalOfEmptyRuns(900_000)).isEqualTo(RequestError.INVALID_REQUEST);
        DocumentMemory documents = destination.site().shares().documents();
        assertThat(documents.metrics().value("coffer.request.memory.bytes")).isZero();

        try (DocumentMemory.Share others =
                documents.share(Party.of(destination.bucket().owner(), ""))) {
            others.take((int) (documents.metrics().value("coffer.request.memory.limit.bytes") * 3 / 4) - (1 << 20));
            assertThat(refusalOfEmptyRuns(100_000)).isEqualTo(RequestError.SLOW_DOWN);
        }
    }

    private RequestError refusalOfEmptyRuns(int runs) throws IOException {
        ReplicaMessages.ReplicaRequest head = ReplicaMessages.ReplicaRequest.newBuilder()
                .addAllRuns(Collections.nCopies(runs, ReplicaMessages.SealedRun.getDefaultInstance()))
                .build();
        byte[] frame = ReplicaFrame.write(head, InputStream.nullInputStream()).readAllBytes();
        Peer peer = Peer.local(destination.site(), destination.bucket());
        return catchThrowableOfType(
                        RequestException.class,
                        () -> peer.send("k", frame.length, () -> new ByteArrayInputStream(frame)))
                .error();
    }

    @Test
    void eachGroupSendsOnlyItsOwnEntriesAndFailures() throws Exception {
        source.replicateTo(List.of(destination), 1);
        turn(PARENT);
        refused.addAll(List.of("b", "y"));
        put("b", "y");
        turn(PARENT);
        put("a", "z");
        GroupId child = cut();
        assertThat(status().failed()).extracting(SetAside.Failure::key).containsExactly("b", "y");
        refused.clear();
        assertThat(turn(child)).containsOnly("y", "z");
        assertThat(turn(PARENT)).containsOnly("a", "b");
        assertThat(status().isCurrent()).isTrue();
        assertThat(destination.versions().keySet()).isEqualTo(source.versions().keySet());
    }

    /** The time limit is below that after which a transfer counts as stalled. */
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void theParentGivesUpItsTransfersBeforeTheChildMayBegin() throws Exception {
        source.replicateTo(List.of(destination), 1);
        turn(PARENT);
        put(ENDLESS);
        assertThat(turn(PARENT)).containsExactly(ENDLESS);
        assertThat(ReplicationTurn.RENEW.multipliedBy(2)).isLessThan(BucketLog.HAND_OVER);
        assertThat(turn(PARENT)).isEmpty();
        assertThat(status().waiting()).isOne();
    }

    @Test
    void theStatusIncludesAGroupThatForksWhileItIsRead() throws Exception {
        source.replicateTo(List.of(destination), 1);
        turn(PARENT);
        source.intercept(Interceptor.before(_ -> {
                    cut();
                    source.groups().given().object(source.bucket(), "z", 1);
                })
                .times(1)
                .when(call -> call.message() instanceof ChangeQuery.GetChangeLog));
        assertThat(status().waiting()).isOne();
    }

    private void adopt(String key) throws RequestException {
        Provenance provenance = Provenance.of(Provenance.Source.ADOPTION, "old").withAbsent(true);
        Bucket bucket = source.bucket();
        source.site()
                .objects()
                .replicas()
                .adopt(
                        bucket,
                        new ObjectVersion(
                                key,
                                provenance.id(1000),
                                false,
                                false,
                                false,
                                bucket.owner(),
                                "0".repeat(32),
                                1,
                                1,
                                0,
                                null,
                                ObjectAttributes.EMPTY,
                                0,
                                provenance),
                        false);
    }

    @Test
    void anAdoptionThatWaitsForRoomIsOverdueSinceItsLastOrder() throws Exception {
        long asked = time.millis();
        Adoption adoption = new Adoption("remote", "old", true, Adoption.Stage.ADOPTING, 1, asked, true, null);
        ByteBuffer definition = ByteBuffer.wrap(JsonMapper.shared().writeValueAsBytes(adoption));
        BucketId id = source.bucket().id();
        source.site()
                .subscriptions()
                .change(source.bucket(), _ -> List.of(new Subscription(SourceEntry.CONSUMER, definition, true, 0)));

        source.turn(PARENT, SourceEntry.CONSUMER).advance(0, BackgroundRoom.WAITS);

        ChangeLogsReply.Consumer waiting = source.groups()
                .ask(PARENT, new ChangeQuery.GetChangeLog(id))
                .logs()
                .getFirst()
                .consumers()
                .getFirst();
        assertThat(source.adoptions().oldestMillis(PARENT, id, waiting, time.millis()))
                .isEqualTo(asked);
    }

    @Test
    void theLastPassOfAnAdoptionWaitsForAllPartitionsAndRunsInTheFirst() throws Exception {
        Adoption adoption = new Adoption("remote", "old", true, Adoption.Stage.ADOPTING, 1, 1, true, null);
        ByteBuffer definition = ByteBuffer.wrap(JsonMapper.shared().writeValueAsBytes(adoption));
        source.site()
                .subscriptions()
                .change(source.bucket(), _ -> List.of(new Subscription(SourceEntry.CONSUMER, definition, true, 0)));
        adopt("a");
        adopt("x");
        GroupId child = cut();
        Adoptions adoptions = source.adoptions();
        adoptions.takeTurn(source.turn(child, SourceEntry.CONSUMER));
        assertThat(source.groups()
                        .ask(child, new ChangeQuery.GetChangeLog(source.bucket().id()))
                        .logs()
                        .getFirst()
                        .consumers())
                .allMatch(one -> !one.isBehind()
                        && one.cursor().failure().isEmpty()
                        && one.cursor().wakeMillis() > time.millis());

        // The gateway that orders the abort dies after it has told the first partition.
        Adoptions.Status status = adoptions.status(source.bucket()).orElseThrow();
        source.intercept(Interceptor.failing(new RefusedException(Refusal.NO_SPACE))
                .when(call -> call.group().equals(child)));
        assertThatThrownBy(() -> adoptions.abort(source.bucket(), status, true)).isInstanceOf(RequestException.class);
        source.intercept(
                Interceptor.before(_ -> assertThatCode(() -> adopt("z")).doesNotThrowAnyException())
                        .times(1)
                        .when(call -> call.message() instanceof ReplicaCommand.ForgetSeen));
        adoptions.takeTurn(source.turn(PARENT, SourceEntry.CONSUMER + "-end"));

        assertThat(adoptions.of(source.bucket())).isEmpty();
        assertThat(source.versions()).isEmpty();
        assertThat(source.groups().map().bucketGroups())
                .allMatch(group -> source.groups()
                                .execute(
                                        group,
                                        new ReplicaCommand.ForgetSeen(
                                                source.bucket().id()))
                                .count()
                        == 0);
    }
}
