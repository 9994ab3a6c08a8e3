package io.coffer.deploy.node;

import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.io.BufferPool;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.time.ClusterClock;
import io.coffer.common.unit.DataSize;
import io.coffer.deploy.config.CacheConfig;
import io.coffer.deploy.config.ProgramVersion;
import io.coffer.deploy.config.ServerConfig;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.observe.Metrics;
import io.coffer.deploy.role.EncryptionRoots;
import io.coffer.deploy.single.CofferServer;
import io.coffer.gateway.Gateway;
import io.coffer.gateway.access.auth.SecretSealer;
import io.coffer.gateway.access.federation.Sources;
import io.coffer.gateway.core.audit.AuditLog;
import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.core.switches.Layer;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.store.extent.MissingChunks;
import io.coffer.gateway.store.object.ObjectWriter;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/** Wires a gateway into a process of a cluster: of gateways for S3, of metaservers for their admin interface. */
final class NodeGateway {
    private static final long EXTENT_LIMIT = 64L << 20;

    private NodeGateway() {}

    /** How it behaves. */
    record Settings(
            ServerConfig.S3 s3,
            DataSize inlineLimit,
            ServerConfig.Encryption encryption,
            Layer switches,
            ServerConfig.Metadata metadata,
            String policy,
            String location,
            CacheConfig cache) {}

    /** What it stands on. */
    record Parts(
            JoinedNode node,
            MetadataClient metadata,
            Supplier<ClusterMap> map,
            ChunkStores stores,
            BufferPool buffers,
            Metrics metrics,
            AuditLog audit,
            Outbound outbound,
            Sources federation,
            Supplier<Optional<String>> readiness,
            ClusterClock clock,
            SecureRandom random) {}

    static Gateway of(Settings settings, Parts parts) throws StartException {
        ServerConfig.S3 s3 = settings.s3();
        Switches switches = Switches.of(settings.switches());
        EncryptionRoots.warnOfReadableFiles(settings.encryption());
        return new Gateway(
                new Gateway.Settings(
                        s3.settings(),
                        s3.signatures(switches),
                        new ObjectWriter.Settings(
                                (int) settings.inlineLimit().bytes(), EXTENT_LIMIT, settings.policy()),
                        CofferServer.encryption(switches, settings.encryption()),
                        settings.switches(),
                        settings.metadata().deadline(),
                        ProgramVersion.text(),
                        settings.location(),
                        settings.cache().settings()),
                new Gateway.Parts(
                        parts.metadata(),
                        parts.stores(),
                        new MissingChunks(parts.stores()),
                        new SecretSealer(parts.node().clusterKey().sealer(parts.random())),
                        EncryptionRoots.given(settings.encryption(), parts.random()),
                        parts.buffers(),
                        parts.metrics().requests(),
                        parts.audit(),
                        parts.outbound(),
                        parts.federation(),
                        parts.readiness(),
                        () -> true,
                        parts.metrics()::scrape,
                        parts.map(),
                        () -> Optional.of(parts.node().identity().authority()),
                        parts.clock(),
                        ThreadLocalRandom::current,
                        parts.random()));
    }
}
