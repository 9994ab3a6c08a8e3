package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.coffer.common.cluster.Disk;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.tier.Retrieval;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.access.encryption.CustomerKeyRule;
import io.coffer.gateway.access.encryption.ObjectEncryption;
import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.core.switches.TestSwitches;
import io.coffer.gateway.feature.replication.adopt.TestAdoptions;
import io.coffer.gateway.feature.replication.link.OwnSite;
import io.coffer.gateway.store.change.Subscriptions;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.kms.RootKeys;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.placement.BackgroundRoom;
import io.coffer.gateway.store.remote.Remote;
import io.coffer.gateway.store.remote.Remotes;
import io.coffer.gateway.store.tier.Restores;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Walks the kinds of work that bring bytes to the disks without a client sending them. */
final class BackgroundRoomTest extends LockFixture {
    private static final long DISK = 1 << 30;

    private final ObjectService objects =
            new ObjectService(metadata, reader, writer, tiers.classes(), keylessRules(), () -> random);

    @AutoClose
    private final Remotes remotes =
            new Remotes(metadata, new Sealer(new byte[32], new SecureRandom()), Outbound.DEFAULT.configured());

    @AutoClose
    private AutoCloseable oldStore = () -> {};

    enum Kind {
        LOCK,
        RESTORE,
        CONVERSION,
        ROLLBACK,
        ADOPTION
    }

    @ParameterizedTest
    @EnumSource
    void workWaitsForRoomWhileClientsWrite(Kind kind) throws Throwable {
        byte[] bytes = put(bucket, "k", LARGE);
        Executable work = switch (kind) {
            case LOCK -> lock();
            case RESTORE -> restore();
            case CONVERSION -> conversion();
            case ROLLBACK -> rollback();
            case ADOPTION -> adoption(bytes);
        };

        leave(DISK / 20);
        assertThatThrownBy(work::execute).hasMessageContaining(BackgroundRoom.WAITS);
        put(bucket, "of a client", LARGE);

        leave(DISK / 2);
        work.execute();
        assertThat(volumes(head("k"))).contains(COPIES);
        assertHas(bucket, "k", bytes);
    }

    private void leave(long free) throws Exception {
        for (Disk disk : group.map().disks().values()) {
            group.execute(new NodeCommand.ReportDisk(disk.id(), Disk.State.HEALTHY, DISK, free, 0));
        }
        maps.refresh();
    }

    private Executable lock() throws Exception {
        transition("k", tier(false));
        finish(mover);
        change(head("k"), RETENTION);
        return () -> finish(locker);
    }

    private Executable restore() throws Exception {
        transition("k", tiers.define("DEEP", "", new StorageClass.Tier("r", "b", "", "DEEP_ARCHIVE", true), false));
        finish(mover);
        Step restorer = rewrites.restores(() -> _ -> true);
        new Restores(metadata).begin(bucket, head("k"), 3, Retrieval.STANDARD);
        finish(restorer);
        remote.finishRestores();
        return () -> {
            ahead = ahead.plusMinutes(31);
            finish(restorer);
        };
    }

    private Executable conversion() throws Exception {
        convert("replica-1", converter);
        buckets.convert(bucket, "replica-3");
        return () -> {
            ahead = ahead.plusMinutes(31);
            finish(converter);
        };
    }

    /** The new bucket has another policy, so it cannot share the bytes. */
    private Executable rollback() throws Exception {
        convert("replica-1", converter);
        Bucket source = bucket;
        ObjectVersion version = head("k");
        bucket = newBucket("copy");
        return () -> objects.duplicate(source, version, bucket, true, (_, _) -> null);
    }

    private Executable adoption(byte[] bytes) throws Exception {
        String etag = HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(bytes));
        HttpServer old = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", get -> {
            try (get) {
                get.sendResponseHeaders(200, bytes.length);
                get.getResponseBody().write(bytes);
            }
        });
        old.start();
        oldStore = () -> old.stop(0);
        String endpoint = "http://127.0.0.1:" + old.getAddress().getPort();
        remotes.put(remotes.sealed(new Remote("old", endpoint, "eu-1", false, "", List.of(), 0, "KEY", ""), "secret"));

        new Subscriptions(buckets, new BucketDocuments(metadata, new BucketCache(metadata, InstantSource.system())))
                .change(newBucket("moving"), _ -> List.of(TestAdoptions.running("old", "old")));
        bucket = group.bucket("moving");
        Provenance absent = Provenance.of(Provenance.Source.ADOPTION, "1").withAbsent(true);
        ObjectVersion version = new ObjectVersion(
                "k",
                absent.id(1000),
                false,
                false,
                false,
                OWNER,
                etag,
                bytes.length,
                1,
                0,
                null,
                ObjectAttributes.EMPTY,
                0,
                absent);
        objects.replicas().adopt(bucket, version, false);
        SecureRandom secure = new SecureRandom();
        ObjectEncryption encryption = new ObjectEncryption(
                new KeyStore(metadata, RootKeys.NONE, "us-east-1", InstantSource.system(), secure),
                CustomerKeyRule.ALWAYS,
                secure);
        OwnSite site = new OwnSite(
                metadata,
                objects,
                null,
                encryption,
                null,
                null,
                null,
                TestSwitches.supplied(() -> Switches.DEFAULT),
                remotes,
                null,
                null,
                null,
                null);
        return () -> TestAdoptions.fill(site, bucket, version, "old");
    }
}
