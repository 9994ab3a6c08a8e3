package io.coffer.deploy.config;

import io.coffer.common.config.GivenKeys;
import io.coffer.common.config.HostPort;
import io.coffer.common.config.KeysOf;
import io.coffer.gateway.access.federation.FederationSettings;
import io.coffer.gateway.api.swift.SwiftSettings;
import io.coffer.gateway.core.host.HostNames;
import io.coffer.gateway.core.switches.Layer;
import io.coffer.gateway.core.switches.SwitchKeys;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.store.tier.LockSettings;
import io.coffer.metaserver.background.reclaim.BackupRetention;
import java.util.List;
import java.util.Optional;

/**
 * The configuration of {@code coffer server}. docs/reference/configuration.md is generated from the parameter comments of this record and its sections.
 *
 * @param directories one directory for each disk, in any order. Each also holds the metadata and the keys. See docs/deploy/configure.md#several-disks
 * @param declaredState a file with buckets, users, keys and limits, which the process applies before it is ready. Empty means none. See
 *     docs/use/declared-state.md#at-the-start-of-a-server
 * @param clusterSettings whether the process uses the settings that the cluster stores. Empty means only in a store that release 0.4.0 or a later one
 *     has founded. See docs/deploy/cluster-settings.md
 */
public record ServerConfig(
        List<String> directories,
        S3Config s3,
        AdminConfig admin,
        TlsConfig tls,
        StorageConfig storage,
        MetadataConfig metadata,
        MemoryConfig memory,
        CacheConfig cache,
        EncryptionConfig encryption,
        TracingConfig tracing,
        LifecycleConfig lifecycle,
        BackupRetention backup,
        RecoveryConfig recovery,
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
    public ServerConfig() {
        this(
                List.of("data"),
                new S3Config(),
                new AdminConfig(),
                new TlsConfig(),
                new StorageConfig(),
                new MetadataConfig(),
                new MemoryConfig(),
                new CacheConfig(),
                new EncryptionConfig(),
                new TracingConfig(),
                new LifecycleConfig(),
                new BackupRetention(),
                new RecoveryConfig(),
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

    public ServerConfig {
        directories = List.copyOf(directories);
        HostNames.of(Switches.of(switches), s3.domains());
        if (directories.isEmpty()) {
            throw new IllegalArgumentException("directories must name at least one");
        }
    }

    public GatewaySettings gateway() {
        return new GatewaySettings(
                "server",
                "",
                s3,
                admin,
                tls,
                storage.inlineLimit(),
                storage.packAfter(),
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

    public ServerConfig withDirectories(List<String> others) {
        return with("directories", others, s3, admin);
    }

    public ServerConfig withS3(HostPort address) {
        return with("s3.address", directories, s3.withAddress(address), admin);
    }

    public ServerConfig withAdmin(HostPort address) {
        return with("admin.address", directories, s3, new AdminConfig(address, admin.console()));
    }

    /** @param key the setting that an option has given */
    private ServerConfig with(String key, List<String> newDirectories, S3Config newS3, AdminConfig newAdmin) {
        return new ServerConfig(
                newDirectories,
                newS3,
                newAdmin,
                tls,
                storage,
                metadata,
                memory,
                cache,
                encryption,
                tracing,
                lifecycle,
                backup,
                recovery,
                declaredState,
                audit,
                alarms,
                sftp,
                outbound,
                locks,
                switches,
                federation,
                swift,
                clusterSettings,
                given.withOption(key));
    }
}
