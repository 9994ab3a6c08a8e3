package io.coffer.gateway.api.s3.operation.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Sites;
import io.coffer.common.metadata.bucket.ProtectionCommand;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.host.HostMatch;
import io.coffer.gateway.core.host.Regions;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.switches.Layer;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Protections;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

final class BucketLocationTest {
    private final InstantSource clock = InstantSource.fixed(Instant.parse("2026-01-01T00:00:00Z"));
    private final Random random = new Random(1);
    private final MemoryMetadata group = new MemoryMetadata(clock::millis).upgraded();
    private final MetadataService metadata = new MetadataService(group, clock, () -> random, Duration.ofSeconds(1));
    private final Protections protections = new Protections(
            metadata, new ClusterMapCache(metadata, clock, () -> ClusterMap.EMPTY), "replica-3", Duration.ZERO);

    @Test
    void aMisspeltPolicyDoesNotBecomeARegion() throws Exception {
        define("archive", "replica-2");
        assertThat(of("Archive")).isEqualTo(new BucketLocation("us-east-1", "archive"));
        assertRefused(() -> of("archiv"), RequestError.INVALID_LOCATION_CONSTRAINT, "there is 'archive'");
        assertThat(of("archiv:")).isEqualTo(new BucketLocation("archiv", ""));
        assertThat(of("garage")).isEqualTo(new BucketLocation("garage", ""));
    }

    @Test
    void aWeakerSchemeIsOfferedOnlyByAPolicy() throws Exception {
        define("scratch", "replica-1");
        assertRefused(
                () -> new BucketLocation("r", "replica-1").requireOffered(protections),
                RequestError.ACCESS_DENIED,
                "fewer losses than replica-3");
        for (String offered : new String[] {"", "scratch", "replica-3", "ec-4+2"}) {
            new BucketLocation("r", offered).requireOffered(protections);
        }
    }

    @Test
    void aBucketOfARegionWithSitesMayChooseOnlyAPolicyThatStaysInThem() throws Exception {
        define("europe", "replica-2", Sites.parse("bonn,oslo"));
        define("bonn", "replica-2", Sites.parse("bonn"));
        define("rome", "replica-2", Sites.parse("bonn,rome"));
        Regions regions = Regions.of(Switches.of(Layer.EMPTY.with(Switch.REGION_POLICIES, List.of("eu:europe"))));
        assertThat(new BucketLocation("eu", "").policyIn(regions, protections)).isEqualTo("europe");
        assertThat(new BucketLocation("eu", "bonn").policyIn(regions, protections))
                .isEqualTo("bonn");
        assertThat(new BucketLocation("us", "rome").policyIn(regions, protections))
                .isEqualTo("rome");
        for (String leaving : List.of("rome", "replica-3")) {
            assertRefused(
                    () -> new BucketLocation("eu", leaving).policyIn(regions, protections),
                    RequestError.INVALID_LOCATION_CONSTRAINT,
                    "keeps its data in sites bonn, oslo");
        }
    }

    private void define(String name, String scheme) {
        define(name, scheme, Sites.ANY);
    }

    private void define(String name, String scheme, Sites sites) {
        ProtectionScheme copies = ProtectionScheme.parse(scheme);
        group.execute(new ProtectionCommand.CreatePolicy(new ProtectionPolicy(name, copies, copies, 0, null, sites)));
    }

    private BucketLocation of(String constraint) throws RequestException {
        return BucketLocation.of(
                Headers.EMPTY, constraint, HostMatch.PATH_STYLE, Regions.of(Switches.DEFAULT), protections);
    }

    private static void assertRefused(ThrowingCallable call, RequestError error, String message) {
        assertThatThrownBy(call)
                .hasMessageContaining(message)
                .isInstanceOfSatisfying(
                        RequestException.class, e -> assertThat(e.error()).isEqualTo(error));
    }
}
