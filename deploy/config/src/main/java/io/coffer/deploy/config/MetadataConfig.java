package io.coffer.deploy.config;

import java.time.Duration;

/**
 * The metadata groups.
 *
 * @param deadline how long a request waits for the metadata before it fails with 503
 */
public record MetadataConfig(Duration deadline) {
    public MetadataConfig() {
        this(Duration.ofSeconds(10));
    }
}
