package io.coffer.deploy.config;

import io.coffer.common.cluster.Node;
import io.coffer.common.config.HostPort;
import io.coffer.common.io.DirectoryNames;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A node's identity, and the way to its cluster.
 *
 * @param name the node's name, which is unique in the cluster: 1 to 63 letters, digits, dots and hyphens
 * @param location the node's failure domains, which all processes of a host share. Copies are spread over the widest level that has enough domains
 * @param directory the directory for the node's certificate and keys, and for a metaserver's metadata
 * @param metaservers the addresses of some of the cluster's metaservers
 * @param token the one-time token with which the node joins at its first start. See docs/reference/setup.md#join-tokens
 * @param tokenFile a file with the token, instead of {@code token}
 * @param trustedNetworks the addresses and ranges of nodes with which large object data are exchanged without encryption. Both nodes must list each other.
 *     See docs/deploy/ports.md#a-trusted-storage-network
 */
public record NodeConfig(
        String name,
        String location,
        String directory,
        List<HostPort> metaservers,
        String token,
        String tokenFile,
        List<String> trustedNetworks) {
    private static final Pattern LOCATION = Pattern.compile("[A-Za-z0-9._-]{1,63}(/[A-Za-z0-9._-]{1,63}){2}");

    public NodeConfig() {
        this("node", "site/rack/host", "data", List.of(new HostPort("127.0.0.1", 9100)), "", "", List.of());
    }

    public NodeConfig {
        metaservers = List.copyOf(metaservers);
        trustedNetworks = List.copyOf(trustedNetworks);
        TrustedRanges.of("trusted-networks", trustedNetworks);
        checkName("name", name);
        if (!LOCATION.matcher(location).matches()) {
            throw new IllegalArgumentException("location must be site/rack/host: '" + location + "'");
        }
        if (metaservers.isEmpty()) {
            throw new IllegalArgumentException("metaservers must name one");
        }
        if (!token.isEmpty() && !tokenFile.isEmpty()) {
            throw new IllegalArgumentException("give token or token-file, not both");
        }
    }

    static String checkName(String key, String name) {
        if (!Node.NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(key + " must have 1 to 63 letters, digits, '.' or '-': '" + name + "'");
        }
        return name;
    }

    /** Tells whether an address is in one of the trusted networks. */
    public Predicate<InetAddress> trusted() {
        return TrustedRanges.of("trusted-networks", trustedNetworks);
    }

    /** The process' directory, whether it exists or not. */
    public FileSystem files() throws IOException {
        return RealFileSystem.at("/")
                .subdirectory(DirectoryNames.canonical(directory).substring(1));
    }

    /** The directory with the node's identity and keys. */
    public FileSystem keys() throws IOException {
        return files().subdirectory(RootCredentials.KEYS);
    }
}
