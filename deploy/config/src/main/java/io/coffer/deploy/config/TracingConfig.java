package io.coffer.deploy.config;

import io.coffer.gateway.core.outbound.Trust;

/**
 * Traces of requests, sent to a collector over OTLP.
 *
 * @param endpoint the URL of the OTLP collector, such as {@code http://collector:4318}; empty to disable tracing. See docs/operate/tracing.md
 * @param sample the fraction of requests that are traced, 0 to 1. A client that sends a trace context decides for its own requests
 * @param headers the headers for the collector, as {@code NAME=VALUE} with commas between them. Keep them out of the configuration file
 * @param headersFile a file with the headers, instead of {@code headers}. It is read for each batch
 * @param caFile a PEM file of trusted CAs; empty for those of the Java runtime
 * @param ca the trusted CAs as text in PEM, instead of {@code ca-file}
 */
public record TracingConfig(
        String endpoint, double sample, String headers, String headersFile, String caFile, String ca) {
    public TracingConfig() {
        this("", 0.01, "", "", "", "");
    }

    public TracingConfig {
        Trust.checkSection(ca, caFile);
        TraceHeaders.parse(headers);
        if (!headers.isEmpty() && !headersFile.isEmpty()) {
            throw new IllegalArgumentException("give headers or headers-file, not both");
        }
        if (!(sample >= 0 && sample <= 1)) {
            throw new IllegalArgumentException("sample must be 0 to 1");
        }
        if (!endpoint.isEmpty()) {
            HttpAddress.require("endpoint", endpoint, "http://collector:4318");
        }
    }

    @Override
    public String toString() {
        return "Tracing[hidden]";
    }
}
