package io.coffer.deploy.config;

import io.coffer.common.config.GivenKeys;
import io.coffer.common.unit.DataSize;
import io.coffer.gateway.access.federation.FederationSettings;
import io.coffer.gateway.api.swift.SwiftSettings;
import io.coffer.gateway.core.switches.Layer;
import io.coffer.gateway.store.tier.LockSettings;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of the gateway role, which the configuration of each kind of process supplies.
 *
 * @param name the name of the process in audit records
 * @param location the failure domains of the process, for reads from nearby copies; empty if all copies are equally near
 * @param configuration the whole configuration of the process, for the support bundle
 */
public record GatewaySettings(
        String name,
        String location,
        S3Config s3,
        AdminConfig admin,
        TlsConfig tls,
        DataSize inlineLimit,
        Duration packAfter,
        MetadataConfig metadata,
        MemoryConfig memory,
        CacheConfig cache,
        EncryptionConfig encryption,
        AuditConfig audit,
        OutboundConfig outbound,
        LockSettings locks,
        Layer switches,
        FederationSettings federation,
        SwiftSettings swift,
        AlarmsConfig alarms,
        SftpConfig sftp,
        Optional<Boolean> clusterSettings,
        GivenKeys given,
        Record configuration) {}
