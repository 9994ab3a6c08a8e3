package io.coffer.deploy.single;

import io.coffer.deploy.config.RegionName;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.ServerConfig;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.role.EncryptionRoots;
import io.coffer.deploy.role.FederationFiles;
import io.coffer.deploy.role.GatewayEndpoints;
import io.coffer.deploy.role.SftpEndpoint;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.Switches;
import java.security.SecureRandom;
import java.util.Map;

/** Detects invalid settings and occupied ports before the start of a single-node deployment changes any file. */
final class StartChecks {
    private StartChecks() {}

    static void requirePossible(
            ServerConfig config, Map<String, String> environment, StoreDirectories directories, SecureRandom random)
            throws StartException {
        if (directories.isNew()) {
            int inDefaultClass = 0;
            for (StoreDirectory directory : directories.all()) {
                directory.requireMounted();
                inDefaultClass += directory.diskClass().isDefault() ? 1 : 0;
            }
            if (inDefaultClass == 0) {
                throw new StartException(
                        "no directory is in the class default, which the built-in policies use: delete 'disk/class' in the directories for most of the data");
            }
            RegionName.require(Switches.of(config.switches()).get(Switch.REGION));
            StoreProtection.ofNewStore(
                    config.storage().protection(),
                    inDefaultClass,
                    inDefaultClass < config.directories().size());
            RootCredentials.given(environment);
            EncryptionRoots.given(config.encryption(), random);
        }
        RootCredentials.own(environment);
        FederationFiles.load(config.federation(), config.tls(), config.s3().listen());
        GatewayEndpoints.requirePossible(config.s3(), config.admin(), config.tls(), config.swift());
        SftpEndpoint.requirePossible(config.sftp());
    }
}
