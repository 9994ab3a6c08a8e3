package io.coffer.deploy.config;

import io.coffer.gateway.core.header.UriEncoding;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the headers for the collector of traces, in the form of OpenTelemetry's variable {@code OTEL_EXPORTER_OTLP_HEADERS}. */
public final class TraceHeaders {
    private static final Pattern HEADER = Pattern.compile("([A-Za-z0-9_.-]+) *= *([^= ].*)");
    private static final Pattern OF_CLIENT =
            Pattern.compile("(?i)connection|content-(encoding|length|type)|expect|host|transfer-encoding|upgrade");

    private TraceHeaders() {}

    /** Commas or line breaks separate the headers. The {@link IllegalArgumentException} quotes none of them. */
    public static Map<String, String> parse(String text) {
        Map<String, String> headers = new LinkedHashMap<>();
        for (String item : text.split("[,\n]", -1)) {
            if (item.isBlank()) {
                continue;
            }
            Matcher header = HEADER.matcher(item.strip());
            String value = header.matches()
                    ? UriEncoding.decode(header.group(2).replace("+", "%2B")).orElse("")
                    : "";
            if (!value.matches("[ -~]+")) {
                throw new IllegalArgumentException(
                        "headers must be NAME=VALUE in ASCII, with %2C for a comma and %25 for a percent sign in a value");
            }
            if (OF_CLIENT.matcher(header.group(1)).matches()) {
                throw new IllegalArgumentException(
                        "headers must not have " + header.group(1) + ", which Coffer sets itself");
            }
            headers.put(header.group(1), value);
        }
        return headers;
    }
}
