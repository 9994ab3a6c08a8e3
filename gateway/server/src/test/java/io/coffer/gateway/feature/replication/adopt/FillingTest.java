package io.coffer.gateway.feature.replication.adopt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.gateway.MemoryGateways;
import io.coffer.gateway.Wiring;
import io.coffer.gateway.feature.replication.Replications;
import io.coffer.gateway.feature.replication.link.OwnSite;
import io.coffer.gateway.feature.replication.transfer.Pace;
import io.coffer.gateway.store.remote.Remote;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The copying of an adopted version's bytes from an old store that has one object. */
final class FillingTest {
    private static final String MD5_OF_X = "9dd4e461268c8034f5c8564e155c67a6";

    @AutoClose
    private final MemoryGateways store = new MemoryGateways();

    private final OwnSite site = Wiring.find(store.gateway, Replications.class).site();
    private final List<Subscription> adopting = List.of(TestAdoptions.running("west", "old"));
    private final HttpServer old = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    FillingTest() throws IOException {
        old.createContext("/old/k", FillingTest::serve);
        old.start();
    }

    private static void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().add("ETag", '"' + MD5_OF_X + '"');
            exchange.getResponseHeaders().add("Content-Range", "bytes 0-0/1");
            exchange.sendResponseHeaders(206, 1);
            exchange.getResponseBody().write('x');
        }
    }

    @AfterEach
    void stop() {
        old.stop(0);
    }

    /** Adopts the old store's object without its bytes. */
    private ObjectVersion adopt() throws Exception {
        store.newAccount("owner").ok("PUT", "/data", "");
        String endpoint = "http://127.0.0.1:" + old.getAddress().getPort();
        site.remotes()
                .put(site.remotes()
                        .sealed(new Remote("west", endpoint, "eu-1", false, "", List.of("*"), 0, "KEY", ""), "s"));
        site.subscriptions().change(store.metadata.bucket("data"), _ -> adopting);
        Bucket bucket = store.metadata.bucket("data");
        Provenance absent = Provenance.of(Provenance.Source.ADOPTION, "").withAbsent(true);
        ObjectVersion version = new ObjectVersion(
                "k",
                absent.id(1000),
                true,
                false,
                false,
                bucket.owner(),
                MD5_OF_X,
                1,
                1,
                0,
                null,
                ObjectAttributes.EMPTY,
                0,
                absent);
        site.objects().replicas().adopt(bucket, version, false);
        return version;
    }

    @Test
    void newMetadataKeepTheEncryptionThatTheBytesGetOnTheirArrival() throws Exception {
        ObjectVersion absent = adopt();
        Bucket bucket = store.metadata.bucket("data");
        new FallThrough(site, Wiring.find(store.gateway, Adoptions.class)).fill(bucket, absent);
        ObjectVersion filled =
                site.objects().versions().list(bucket, "", "", 0, 2).getFirst();

        assertThat(site.objects().changes().replaceAttributes(bucket, filled, absent.attributes()))
                .isTrue();
        assertThat(site.objects().versions().list(bucket, "", "", 0, 2))
                .extracting(one -> one.attributes().encryption())
                .containsExactly(Encryption.STORE_KEY);
    }

    @Test
    void onlyTheBytesThatAClientNeedsTakeTheRoomOfClients() throws Exception {
        ObjectVersion version = adopt();
        Bucket bucket = store.metadata.bucket("data");
        NodeId node = new NodeId(new UUID(0, 1));
        store.metadata.given().node(new Node(node, "s/r/h", ""));
        store.metadata.given().disk(new Disk(new DiskId(new UUID(0, 2)), node, "/a", Disk.State.HEALTHY, 10_000, 900));
        store.pass(Duration.ofSeconds(10));
        OldBucket from = OldBucket.of(site, bucket, Adoption.in(adopting).orElseThrow());

        assertThatThrownBy(new Filling(from, version, new Pace(null), false)::run)
                .hasMessageContaining("waits for free space");
        new FallThrough(site, Wiring.find(store.gateway, Adoptions.class)).fill(bucket, version);
        assertThat(site.objects().versions().list(bucket, "", "", 0, 2))
                .extracting(one -> one.provenance().absent())
                .containsExactly(false);
    }
}
