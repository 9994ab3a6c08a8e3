package io.coffer.deploy.role;

import io.coffer.common.config.HostPort;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.LiveClusterKey;
import io.coffer.deploy.config.SftpConfig;
import io.coffer.deploy.config.StartException;
import io.coffer.gateway.Gateway;
import io.coffer.gateway.api.sftp.HostKeys;
import io.coffer.gateway.api.sftp.SftpServer;
import io.coffer.gateway.feature.address.IssuedCertificates;
import java.io.IOException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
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
        List<KeyPair> given = read(config);
        given.forEach(SftpEndpoint::log);
        Supplier<List<KeyPair>> keys = given.isEmpty()
                ? new ClusterKeys(gateway.sharedAddresses().certificates(), clusterKey, context.random())
                : () -> given;
        Ports.requireFree(ports(config));
        try {
            SftpServer server = context.resources().add(new SftpServer(address.resolve(), keys, gateway.sftp()));
            context.metrics().observe(server);
            gateway.addresses().servesSftpAt(server.address().getPort());
            // The first call logs the host keys that are derived from the cluster key.
            var _ = keys.get();
            return Optional.of(new HostPort(address.host(), server.address().getPort()));
        } catch (IOException e) {
            throw new StartException("can't serve SFTP on " + address + ": " + e.getMessage(), e);
        }
    }

    private static void log(KeyPair pair) {
        LOG.info("SFTP has the host key {}", HostKeys.describe(pair));
    }

    /** The default host keys, which change with a switch and not with a renewal. There are none until the gateway knows which are valid. */
    private static final class ClusterKeys implements Supplier<List<KeyPair>> {
        private final IssuedCertificates issued;
        private final LiveClusterKey clusterKey;
        private final SecureRandom random;
        private Optional<ClusterKey> version = Optional.empty();
        private List<KeyPair> keys = List.of();

        ClusterKeys(IssuedCertificates issued, LiveClusterKey clusterKey, SecureRandom random) {
            this.issued = issued;
            this.clusterKey = clusterKey;
            this.random = random;
        }

        @Override
        public synchronized List<KeyPair> get() {
            Optional<ClusterKey> now = issued.trust().map(trust -> trust.versionIn(clusterKey.get()));
            if (now.isPresent() && !now.equals(version)) {
                version = now;
                keys = HostKeys.ofCluster(now.get().sealer(random));
                keys.forEach(SftpEndpoint::log);
            }
            return keys;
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
