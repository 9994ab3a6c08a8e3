package io.coffer.deploy.role;

import io.coffer.common.config.HostPort;
import io.coffer.common.seal.LiveClusterKey;
import io.coffer.deploy.config.SftpConfig;
import io.coffer.deploy.config.StartException;
import io.coffer.gateway.Gateway;
import io.coffer.gateway.api.sftp.HostKeys;
import io.coffer.gateway.api.sftp.SftpServer;
import java.io.IOException;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the SFTP endpoint of a gateway, if one is configured. */
public final class SftpEndpoint {
    private static final Logger LOG = LoggerFactory.getLogger(SftpEndpoint.class);

    private SftpEndpoint() {}

    /** Returns the address at which it listens. */
    static Optional<HostPort> open(SftpConfig config, Gateway gateway, LiveClusterKey clusterKey, RoleContext context)
            throws StartException {
        HostPort address = config.address().orElse(null);
        if (address == null) {
            return Optional.empty();
        }
        List<KeyPair> keys = config.hostKeyFiles().isEmpty()
                ? HostKeys.ofCluster(clusterKey.sealer(context.random()))
                : read(config);
        Ports.requireFree(ports(config));
        try {
            SftpServer server = context.resources().add(new SftpServer(address.resolve(), keys, gateway.sftp()));
            context.metrics().observe(server);
            gateway.addresses().servesSftpAt(server.address().getPort());
            keys.forEach(pair -> LOG.info("SFTP has the host key {}", HostKeys.describe(pair)));
            return Optional.of(new HostPort(address.host(), server.address().getPort()));
        } catch (IOException e) {
            throw new StartException("can't serve SFTP on " + address + ": " + e.getMessage(), e);
        }
    }

    /** Finds out whether the host keys can be read and the port is free. */
    public static void requirePossible(SftpConfig config) throws StartException {
        read(config);
        Ports.requireFree(ports(config));
    }

    private static List<Ports.Setting> ports(SftpConfig config) {
        return config.address().stream()
                .map(address -> new Ports.Setting("sftp.address", address))
                .toList();
    }

    private static List<KeyPair> read(SftpConfig config) throws StartException {
        List<KeyPair> keys = new ArrayList<>();
        for (String file : config.hostKeyFiles()) {
            try {
                keys.add(HostKeys.read(EncryptionRoots.content(file)));
            } catch (IOException e) {
                throw new StartException("sftp.host-key-files: can't use " + file + ": " + e.getMessage(), e);
            }
        }
        return keys;
    }
}
