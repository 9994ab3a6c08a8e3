package io.coffer.deploy.config;

import io.coffer.common.config.HostPort;
import java.util.List;
import java.util.Optional;

/**
 * The SFTP endpoint.
 *
 * @param address the address of SFTP, such as {@code 0.0.0.0:8022}. Empty means no SFTP. See docs/use/sftp.md
 * @param hostKeyFiles files with private host keys. Empty means keys that follow from the cluster's key, and are the same on all gateways
 */
public record SftpConfig(Optional<HostPort> address, List<String> hostKeyFiles) {
    public SftpConfig() {
        this(Optional.empty(), List.of());
    }

    public SftpConfig {
        hostKeyFiles = List.copyOf(hostKeyFiles);
    }
}
