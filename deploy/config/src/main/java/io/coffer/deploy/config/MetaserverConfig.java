package io.coffer.deploy.config;

import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.config.GivenKeys;
import io.coffer.common.config.HostPort;
import io.coffer.common.config.KeysOf;
import io.coffer.common.id.DiskClass;
import io.coffer.common.unit.DataSize;
import io.coffer.gateway.access.federation.FederationSettings;
import io.coffer.gateway.api.swift.SwiftSettings;
import io.coffer.gateway.core.switches.Layer;
import io.coffer.gateway.core.switches.SwitchKeys;
import io.coffer.gateway.store.tier.LockSettings;
import io.coffer.metaserver.MetaServerConfig;
import io.coffer.metaserver.background.group.SplitLimits;
import io.coffer.metaserver.background.reclaim.BackupRetention;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The configuration of {@code coffer metaserver}. docs/reference/configuration.md is generated from the parameter comments of this record and its
 * sections.
 *
 * @param initialize whether this metaserver founds the cluster if it belongs to none yet. Set it on exactly one
 * @param rpc the listener for calls from all other nodes
 * @param raft the listener for Raft traffic between metaservers
 * @param scrubPeriod the period in which all metadata are read and checked once
 * @param clusterSettings whether the process uses the settings that the cluster stores. Empty means only in a store that release 0.4.0 or a later one
 *     has founded. See docs/deploy/cluster-settings.md
 */
public record MetaserverConfig(
        NodeConfig node,
        boolean initialize,
        Listen rpc,
        Listen raft,
        AdminConfig admin,
        Founding founding,
        Liveness liveness,
        SplitLimits split,
        Memory memory,
        Duration scrubPeriod,
        TracingConfig tracing,
        LifecycleConfig lifecycle,
        BackupRetention backup,
        RecoveryConfig recovery,
        AuditConfig audit,
        OutboundConfig outbound,
        LockSettings locks,
        @KeysOf(SwitchKeys.class) Layer switches,
        Optional<Boolean> clusterSettings,
        GivenKeys given) {
    public MetaserverConfig() {
        this(
                new NodeConfig(),
                false,
                new Listen(new HostPort("127.0.0.1", 9100), ""),
                new Listen(new HostPort("127.0.0.1", 9101), ""),
                new AdminConfig(new HostPort("127.0.0.1", 9102)),
                new Founding(),
                new Liveness(),
                new SplitLimits(),
                new Memory(),
                StorageConfig.DEFAULT.scrubPeriod(),
                new TracingConfig(),
                new LifecycleConfig(),
                new BackupRetention(),
                new RecoveryConfig(),
                new AuditConfig(),
                new OutboundConfig(),
                new LockSettings(),
                Layer.EMPTY,
                Optional.empty(),
                GivenKeys.NONE);
    }

    /** A metaserver runs a gateway for the admin API only, which needs few buffers. */
    public GatewaySettings gateway() {
        return new GatewaySettings(
                node.name(),
                node.location(),
                new S3Config(),
                admin,
                new TlsConfig(),
                DataSize.ofBytes(0),
                StorageConfig.DEFAULT.packAfter(),
                new MetadataConfig(),
                new MemoryConfig(Optional.of(DataSize.parse("4 MiB"))),
                new CacheConfig(),
                new EncryptionConfig(),
                audit,
                outbound,
                locks,
                switches,
                new FederationSettings(),
                new SwiftSettings(),
                new AlarmsConfig(),
                new SftpConfig(),
                clusterSettings,
                given,
                this);
    }

    /** The hosts at which others reach it, which its certificate names. */
    public List<String> hosts() throws UnknownHostException {
        return Stream.of(rpc.reachedAt().host(), raft.reachedAt().host())
                .distinct()
                .toList();
    }

    /**
     * The settings with which a cluster is founded.
     *
     * @param protection the scheme of buckets without a protection policy. It is read only when the cluster is founded. See docs/concepts/protection.md
     * @param smallClass the disk class for small objects. With another than {@code default}, a new cluster gets the default policy {@code mixed}. See docs/concepts/disk-classes.md
     * @param bucketGroups the number of Raft groups that share the buckets at first, 1 to 64. Raising it later adds empty groups, and lowering it has no effect
     */
    public record Founding(String protection, String smallClass, int bucketGroups) {
        private static final int MAX_BUCKET_GROUPS = 64;

        public Founding() {
            this("replica-3", DiskClass.DEFAULT.name(), 3);
        }

        public Founding {
            protection = ProtectionScheme.parse(protection).toString();
            smallClass = DiskClass.parse(smallClass).name();
            if (bucketGroups < 1 || bucketGroups > MAX_BUCKET_GROUPS) {
                throw new IllegalArgumentException("bucket-groups must be 1 to " + MAX_BUCKET_GROUPS);
            }
        }
    }

    /**
     * The detection of failed nodes.
     *
     * @param lostAfter how long a node may be silent before its data are rebuilt elsewhere; at least {@code 10s}
     */
    public record Liveness(Duration lostAfter) {
        public Liveness() {
            this(Duration.ofMinutes(5));
        }

        public Liveness {
            if (lostAfter.compareTo(Duration.ofSeconds(10)) < 0) {
                throw new IllegalArgumentException("lost-after must be at least 10s");
            }
        }
    }

    /**
     * Memory outside the heap.
     *
     * @param cache memory outside the heap for metadata blocks and the bodies of small objects. Empty means a share of the memory budget. See docs/deploy/sizing.md#memory
     * @param writeBuffer the part of {@code memory.cache} for rows that are not yet flushed to table files. Empty means up to 48 MiB
     */
    public record Memory(Optional<DataSize> cache, Optional<DataSize> writeBuffer) {
        public Memory() {
            this(Optional.empty(), Optional.empty());
        }

        public long cacheBytes() {
            return cache.map(DataSize::bytes)
                    .orElseGet(() -> Math.max(MetaServerConfig.CACHE_BYTES, 2 * writeBufferBytes()));
        }

        public long writeBufferBytes() {
            long half = cache.map(DataSize::bytes).orElse(MetaServerConfig.CACHE_BYTES) / 2;
            return writeBuffer.map(DataSize::bytes).orElse(Math.min(MetaServerConfig.WRITE_BUFFER_BYTES, half));
        }
    }
}
