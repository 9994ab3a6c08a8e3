package io.coffer.gateway.feature.event.sender;

import static com.google.common.base.Preconditions.checkArgument;

import io.coffer.common.text.SecretText;
import io.coffer.gateway.core.outbound.WebClient;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The address of a target, such as {@code kafkas://one:9093,two:9093/topic}.
 *
 * @param uri the address with the first server alone
 * @param servers each as {@code host} or {@code host:port}
 * @param path the decoded topic, subject or virtual host, without the first slash
 */
record TargetUrl(
        URI uri, TargetKind kind, boolean secure, List<String> servers, String path, Map<String, String> options) {
    private static final int MAX_CHARS = 2048;
    private static final Pattern PARTS =
            Pattern.compile("(?<scheme>[A-Za-z]+://)(?<servers>[^/?#]*)(?<rest>.*)", Pattern.DOTALL);
    private static final String SCHEMES =
            "the URL must begin with http://, kafka://, amqp://, nats:// or mqtt://, with an added s for TLS";

    /** @throws IllegalArgumentException with the cause, and without the URL, which may hold a secret */
    static TargetUrl parse(String text) {
        checkArgument(text.length() <= MAX_CHARS, "the URL has more than %s characters", MAX_CHARS);
        Matcher parts = PARTS.matcher(SecretText.strip(text));
        checkArgument(parts.matches(), SCHEMES);
        String authority = parts.group("servers");
        checkArgument(
                !authority.contains("@"),
                "the user and the password have their own fields, and do not belong in the URL");
        List<String> servers = List.of(authority.split(",", -1));
        checkArgument(
                servers.stream().allMatch(TargetUrl::isServer), "the URL must name each server as HOST or HOST:PORT");
        URI uri;
        try {
            uri = new URI(parts.group("scheme") + servers.getFirst() + parts.group("rest"));
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("the URL is malformed: " + e.getReason() + " at position "
                    + (e.getIndex() + authority.length() - servers.getFirst().length()));
        }
        String scheme = String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT);
        TargetKind kind = Stream.of(TargetKind.values())
                .filter(one -> scheme.equals(one.scheme) || scheme.equals(one.scheme + "s"))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(SCHEMES));
        checkArgument(uri.getRawFragment() == null, "the URL must not have a #");
        String path = Objects.requireNonNullElse(uri.getPath(), "").replaceFirst("^/", "");
        TargetUrl url = new TargetUrl(
                uri,
                kind,
                !scheme.equals(kind.scheme),
                servers,
                path,
                kind == TargetKind.WEBHOOK ? Map.of() : options(uri, kind));
        url.check();
        return url;
    }

    private static Map<String, String> options(URI uri, TargetKind kind) {
        Map<String, String> options = new HashMap<>();
        for (String pair :
                uri.getRawQuery() == null ? new String[0] : uri.getRawQuery().split("&")) {
            String[] parts = pair.split("=", 2);
            checkArgument(
                    parts.length == 2 && kind.options.contains(parts[0]),
                    "the URL has the unknown parameter '%s'; it may have %s",
                    parts[0],
                    new TreeSet<>(kind.options));
            options.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
        }
        return Map.copyOf(options);
    }

    private void check() {
        switch (kind) {
            case WEBHOOK -> checkArgument(servers.size() == 1, "the URL of a webhook must name one host");
            case KAFKA -> {
                checkArgument(
                        path.matches("[A-Za-z0-9._-]{1,249}"),
                        "the URL must end with a topic of letters, digits and ._-");
                checkArgument(
                        option("sasl", "PLAIN").matches("PLAIN|SCRAM-SHA-(256|512)"),
                        "sasl must be PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512");
            }
            case AMQP ->
                checkArgument(
                        !options.isEmpty(),
                        "the URL needs ?exchange=NAME, or ?routing-key=QUEUE for the default exchange");
            case NATS -> {
                checkArgument(path.matches("[^\\s*>]+"), "the URL must end with a subject without wildcards");
                checkArgument(option("jetstream", "true").matches("true|false"), "jetstream must be true or false");
            }
            case MQTT -> checkArgument(path.matches("[^+#]+"), "the URL must end with a topic without wildcards");
        }
    }

    private static boolean isServer(String server) {
        try {
            return !server.isEmpty() && WebClient.canAsk(server(server));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static URI server(String server) {
        return URI.create("http://" + server);
    }

    String option(String name, String otherwise) {
        return options.getOrDefault(name, otherwise);
    }

    List<String> hosts() {
        return servers.stream().map(server -> server(server).getHost()).toList();
    }

    List<String> serversWithPorts(int defaultPort) {
        return servers.stream()
                .map(server -> server(server).getPort() < 0 ? server + ":" + defaultPort : server)
                .toList();
    }

    /** The path and the query of a webhook often serve as its password. */
    String shown() {
        boolean hidden = kind == TargetKind.WEBHOOK && (!path.isEmpty() || uri.getRawQuery() != null);
        String query = uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery();
        return uri.getScheme() + "://" + String.join(",", servers) + (hidden ? "/…" : uri.getRawPath() + query);
    }
}
