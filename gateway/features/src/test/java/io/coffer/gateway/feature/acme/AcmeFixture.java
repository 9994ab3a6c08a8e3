package io.coffer.gateway.feature.acme;

import io.coffer.common.seal.Sealer;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.AutoClose;

/** Metadata in memory, and a clock that the test moves. */
abstract class AcmeFixture {
    long now = 1_800_000_000_000L;
    final InstantSource clock = () -> Instant.ofEpochMilli(now);

    @AutoClose
    final MemoryMetadata group = new MemoryMetadata(() -> now).upgraded();

    final MetadataService metadata =
            new MetadataService(group, clock, ThreadLocalRandom::current, Duration.ofSeconds(10));
    final Sealer sealer = new Sealer(new byte[32], new SecureRandom());
    final AcmeLedger ledger = new AcmeLedger(metadata);
}
