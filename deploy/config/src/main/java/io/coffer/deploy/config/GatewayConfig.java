package io.coffer.deploy.config;

import io.coffer.common.config.GivenKeys;
import io.coffer.common.config.KeysOf;
import io.coffer.common.unit.DataSize;
import io.coffer.gateway.access.federation.FederationSettings;
import io.coffer.gateway.api.swift.SwiftSettings;
import io.coffer.gateway.core.host.HostNames;
import io.coffer.gateway.core.switches.Layer;
import io.coffer.gateway.core.switches.SwitchKeys;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.store.tier.LockSettings;
import java.time.Duration;
import java.util.Optional;

/**
 * The configuration of {@code coffer gateway}. docs/reference/configuration.md is generated from the parameter comments of this record and its sections.
 *
 * @param advertise the gateway's host in the cluster map, without a port. Empty means the host of {@code s3.address}, or the machine's name if all
 *     interfaces are bound
 * @param readFiles whether chunks of dataservers on the same host are read directly from their files where possible
 * @param inlineLimit the size up to which objects are stored in the metadata; at most 128 KiB
 * @param packAfter the age from which small objects are packed into erasure-coded extents. See docs/concepts/protection.md#small-objects-are-packed
 * @param declaredState a file with buckets, users, keys and limits, which the process applies before it is ready. Empty means none. See
 *     docs/use/declared-state.md#at-the-start-of-a-server
 * @param clusterSettings whether the process uses the settings that the cluster stores. Empty means only in a store that release 0.4.0 or a later one
 *     has founded. See docs/deploy/cluster-settings.md
 */
public record GatewayConfig(
        NodeConfig node,
        S3Config s3,
        String advertise,
        AdminConfig admin,
        TlsConfig tls,
        boolean readFiles,
        DataSize inlineLimit,
        Duration packAfter,
        MetadataConfig metadata,
        MemoryConfig memory,
        CacheConfig cache,
        EncryptionConfig encryption,
        TracingConfig tracing,
        Shutdown shutdown,
        String declaredState,
        AuditConfig audit,
        AlarmsConfig alarms,
        SftpConfig sftp,
        OutboundConfig outbound,
        LockSettings locks,
        @KeysOf(SwitchKeys.class) Layer switches,
        FederationSettings federation,
        SwiftSettings swift,
        Optional<Boolean> clusterSettings,
        GivenKeys given) {
    public GatewayConfig() {
        this(
                new NodeConfig(),
                new S3Config(),
                "",
                new AdminConfig(),
                new TlsConfig(),
                true,
                StorageConfig.DEFAULT.inlineLimit(),
                StorageConfig.DEFAULT.packAfter(),
                new MetadataConfig(),
                new MemoryConfig(),
                new CacheConfig(),
                new EncryptionConfig(),
                new TracingConfig(),
                new Shutdown(),
                "",
                new AuditConfig(),
                new AlarmsConfig(),
                new SftpConfig(),
                new OutboundConfig(),
                new LockSettings(),
                Layer.EMPTY,
                new FederationSettings(),
                new SwiftSettings(),
                Optional.empty(),
                GivenKeys.NONE);
    }

    public GatewayConfig {
        HostNames.of(Switches.of(switches), s3.domains());
        StorageConfig.checkInlineLimit(inlineLimit);
    }

    public GatewaySettings gateway() {
        return new GatewaySettings(
                node.name(),
                node.location(),
                s3,
                admin,
                tls,
                inlineLimit,
                packAfter,
                metadata,
                memory,
                cache,
                encryption,
                audit,
                outbound,
                locks,
                switches,
                federation,
                swift,
                alarms,
                sftp,
                clusterSettings,
                given,
                this);
    }

    /**
     * The graceful shutdown.
     *
     * @param drain how long the gateway keeps serving after SIGTERM while {@code /readyz} returns 503. Make it longer than a load balancer takes to notice
     */
    public record Shutdown(Duration drain) {
        public Shutdown() {
            this(Duration.ofSeconds(3));
        }
    }
}
