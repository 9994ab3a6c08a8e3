package io.coffer.deploy.cli.admin.monitoring;

import io.coffer.common.cluster.Node;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.monitoring.ScrapeRoutes.ScrapeConfig;
import io.coffer.gateway.api.admin.monitoring.ScrapeRoutes.ScrapeTarget;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin scrape-config}. */
@Command(
        name = "scrape-config",
        description = "Print a Prometheus configuration for this store, with a token that can only read metrics.")
public final class ScrapeConfigCommand implements Callable<Integer> {
    /** The number of gateways that Prometheus asks for the targets. Each of them asks all others. */
    private static final int DISCOVERY_SOURCES = 5;

    private static final int MAX_FILE_BYTES = 1 << 20;
    private static final int SHORT_ID = 8;
    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");

    @ParentCommand
    private Invocation admin;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            description =
                    "Write prometheus.yml, the certificates, the alert rules and the Grafana dashboard into this directory.")
    private @Nullable File directory;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The value of the label 'cluster'. Default: the beginning of the cluster's id")
    private String name = "";

    @Option(names = "--new-token", description = "Revoke all earlier tokens for metrics.")
    private boolean newToken;

    @Override
    public Integer call() throws AdminFailure {
        if (!name.isEmpty() && !Node.NAME.matcher(name).matches()) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--name takes up to 63 letters, digits, dots and hyphens, and begins with a letter or digit");
        }
        try {
            // The directory is checked first, because the call may revoke the token that is in use.
            Optional<FileSystem> place = directory == null ? Optional.empty() : Optional.of(open(directory));
            JsonNode answer;
            try (AdminClient client = admin.client()) {
                answer = client.post(Map.of("newToken", newToken), "scrape-config");
            }
            ScrapeConfig facts = Answers.read(ScrapeConfig.class, answer);
            PrometheusFile file = file(facts);
            warn(facts);
            if (place.isPresent()) {
                write(place.get(), file);
            }
            if (admin.printsJson()) {
                admin.print(answer);
            } else if (place.isEmpty()) {
                admin.write(file.alone());
            } else {
                admin.print(
                        "Wrote prometheus.yml with its files, and the dashboard coffer.json, to " + directory + ".");
                admin.print(
                        "Copy them to /etc/prometheus on the monitoring host, give them to the user prometheus, and restart it.");
            }
            return 0;
        } catch (IOException e) {
            throw new AdminFailure("can't write to " + directory + ": " + e.getMessage());
        }
    }

    private static FileSystem open(File directory) throws IOException {
        if (!directory.isDirectory() && !directory.mkdirs()) {
            throw new IOException("it cannot be created");
        }
        FileSystem place = RealFileSystem.portable(directory.getAbsolutePath());
        if (place.exists(PrometheusFile.NAME)) {
            String present = new String(place.readSmall(PrometheusFile.NAME, MAX_FILE_BYTES), StandardCharsets.UTF_8);
            if (!present.startsWith(PrometheusFile.FIRST_LINE)
                    || present.indexOf("job_name") != present.lastIndexOf("job_name")) {
                throw new IOException(
                        "its prometheus.yml has other jobs; choose another directory, and copy the job from there");
            }
        }
        return place;
    }

    private PrometheusFile file(ScrapeConfig facts) throws AdminFailure {
        List<URI> targets = facts.targets().stream()
                .sorted(Comparator.comparing((ScrapeTarget target) -> !target.up()))
                .map(target -> URI.create((target.secure() ? "https://" : "http://") + target.address()))
                .distinct()
                .limit(DISCOVERY_SOURCES)
                .toList();
        if (targets.isEmpty()) {
            throw new AdminFailure("the cluster has no gateway yet, and only gateways serve the metrics of hosts");
        }
        boolean single = facts.singleNode();
        boolean secure = targets.stream().anyMatch(target -> target.getScheme().equals("https"));
        return new PrometheusFile(
                name.isEmpty() ? facts.clusterId().substring(0, SHORT_ID) : name,
                targets,
                !single,
                facts.token(),
                secure ? authorities(facts.authority()) : "",
                // This command has just verified the certificate of a single node under that name.
                secure && single ? admin.connection().address().getHost().replaceAll("[\\[\\]]", "") : "");
    }

    /** Prometheus trusts the same as this command, and the cluster's authority. A private key in the same file is left out. */
    private String authorities(String ofCluster) throws AdminFailure {
        Optional<byte[]> trusted = admin.connection().trustedCertificates();
        if (trusted.isEmpty()
                && "https".equalsIgnoreCase(admin.connection().address().getScheme())) {
            return "";
        }
        return CERTIFICATE
                .matcher(ofCluster
                        + trusted.map(pem -> new String(pem, StandardCharsets.UTF_8))
                                .orElse(""))
                .results()
                .map(found -> found.group().indent(0))
                .distinct()
                .collect(Collectors.joining());
    }

    private void warn(ScrapeConfig facts) {
        PrintWriter err = spec.commandLine().getErr();
        if (facts.targets().stream().anyMatch(ScrapeTarget::loopback)) {
            err.println(
                    "Note: a target listens only on its loopback address. Change admin.address if Prometheus runs elsewhere.");
        }
        if (facts.limited()) {
            err.println("Note: the address of Prometheus must be in admin.console.metrics-from.");
        }
        err.flush();
    }

    private static void write(FileSystem place, PrometheusFile file) throws IOException {
        if (!file.authorities().isEmpty()) {
            place.replace(file.authoritiesFile(), file.authorities().getBytes(StandardCharsets.UTF_8));
        }
        place.replace(PrometheusFile.RULES, resource("/prometheus/" + PrometheusFile.RULES));
        place.replace("coffer.json", resource("/grafana/coffer.json"));
        place.replace(PrometheusFile.NAME, file.withFiles().getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] resource(String path) throws IOException {
        try (InputStream in = Objects.requireNonNull(ScrapeConfigCommand.class.getResourceAsStream(path))) {
            return in.readAllBytes();
        }
    }
}
