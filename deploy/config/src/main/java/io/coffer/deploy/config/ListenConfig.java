package io.coffer.deploy.config;

import io.coffer.common.config.HostPort;
import java.util.Optional;

/**
 * The addresses at which a gateway listens in addition to {@code s3.address}.
 *
 * @param http a further address that serves the same as {@code s3.address}, over HTTP. See docs/deploy/hosts.md#http-and-https
 * @param https a further address that serves the same as {@code s3.address}, over HTTPS
 * @param sitesHttp an address that serves only delivery hosts and websites, over HTTP
 * @param sitesHttps an address that serves only delivery hosts and websites, over HTTPS
 */
public record ListenConfig(
        Optional<HostPort> http,
        Optional<HostPort> https,
        Optional<HostPort> sitesHttp,
        Optional<HostPort> sitesHttps) {
    public ListenConfig() {
        this(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    public boolean hasHttps() {
        return https.isPresent() || sitesHttps.isPresent();
    }
}
