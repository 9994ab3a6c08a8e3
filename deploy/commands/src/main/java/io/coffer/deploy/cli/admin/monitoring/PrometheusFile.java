package io.coffer.deploy.cli.admin.monitoring;

import io.coffer.gateway.api.admin.ScrapeService;
import java.net.URI;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The file {@code prometheus.yml} for one store.
 *
 * @param cluster the value of the label {@code cluster}
 * @param targets the URLs of admin addresses
 * @param discovers whether the targets are asked for the list of all targets
 * @param authorities the certificates to trust, in PEM; empty for those of the system
 * @param serverName the name to expect in certificates; empty for that of each target
 */
record PrometheusFile(
        String cluster, List<URI> targets, boolean discovers, String token, String authorities, String serverName) {
    static final String NAME = "prometheus.yml";
    static final String RULES = "coffer-rules.yml";
    static final String FIRST_LINE = "# Written by 'coffer admin scrape-config'. The token can only read metrics.\n";

    String authoritiesFile() {
        return "coffer-" + cluster + "-ca.pem";
    }

    /** The form that needs the rules and the certificates in files beside it. */
    String withFiles() {
        return FIRST_LINE + "rule_files: [" + RULES + "]\n" + scrapeConfigs(authoritiesFile());
    }

    /**
     * The form that needs no other file. Prometheus 2.42 takes certificates only from a file, so this one names itself. The reader of the configuration
     * stops before the second YAML document, and the reader of certificates skips everything else.
     */
    String alone() {
        return FIRST_LINE + "# The option --directory also writes the alert rules and the dashboard.\n"
                + scrapeConfigs(NAME + "  # Keep this name: the certificates are at the end of this file.")
                + (authorities.isEmpty() ? "" : "---\n" + authorities);
    }

    /** Prometheus 2.42 has no default for the type of authorization in its service discovery. */
    private String scrapeConfigs(String caFile) {
        String tls = (authorities.isEmpty() ? "" : "ca_file: " + caFile + "\n")
                + (serverName.isEmpty() ? "" : "server_name: '" + serverName + "'\n");
        String job = """
                scrape_interval: 15s
                scrape_timeout: 10s
                scheme: %s
                metrics_path: %s
                honor_labels: true
                relabel_configs: [{target_label: cluster, replacement: '%s'}]
                authorization: &token {type: Bearer, credentials: '%s'}
                """.formatted(targets.getFirst().getScheme(), ScrapeService.HOST, cluster, token)
                + (tls.isEmpty() ? "" : "tls_config: &tls\n" + tls.indent(2))
                + sources(!tls.isEmpty());
        return "scrape_configs:\n  - job_name: coffer-" + cluster + "\n" + job.indent(4);
    }

    private String sources(boolean hasTls) {
        if (!discovers) {
            return "static_configs: [{targets: ['" + targets.getFirst().getAuthority() + "']}]\n";
        }
        return targets.stream()
                .map(target -> "  - {url: '%s%s', refresh_interval: 30s, authorization: *token%s}\n"
                        .formatted(target, ScrapeService.TARGETS, hasTls ? ", tls_config: *tls" : ""))
                .collect(Collectors.joining(
                        "",
                        "# Each of these hosts lists all hosts, also those that join later.\nhttp_sd_configs:\n",
                        ""));
    }
}
