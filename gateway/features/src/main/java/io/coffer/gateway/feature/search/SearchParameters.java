package io.coffer.gateway.feature.search;

import io.coffer.common.metadata.search.Search;
import io.coffer.common.unit.DataSize;
import io.coffer.common.unit.Moments;
import io.coffer.gateway.access.request.QueryParameters;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.UserMetadata;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/** Reads a search from the parameters of a query, which S3 and the admin API spell differently. */
public final class SearchParameters {
    /** Each condition on a tag or on metadata is one more scan for every page. */
    private static final int MAX_CONDITIONS = 10;

    /** The work of a comparison grows with this length. A value without a wildcard may be longer. */
    private static final int MAX_PATTERN_CHARS = 128;

    private final QueryParameters query;
    private final long nowMillis;

    private SearchParameters(QueryParameters query, long nowMillis) {
        this.query = query;
        this.nowMillis = nowMillis;
    }

    /** With the names {@code min-size}, {@code max-size}, {@code modified-since} and {@code modified-before}. */
    public static Search ofS3(Request request) throws RequestException {
        return new SearchParameters(request.query(), request.nowMillis())
                .parse("min-size", "max-size", "modified-since", "modified-before");
    }

    /** With the same names in camel case. */
    public static Search ofAdmin(Request request) throws RequestException {
        return new SearchParameters(request.query(), request.nowMillis())
                .parse("minSize", "maxSize", "modifiedSince", "modifiedBefore");
    }

    private Search parse(String minSize, String maxSize, String since, String before) throws RequestException {
        String name = text("name");
        if (name.contains("/")) {
            throw invalid("name", "is compared with the last segment of a key, and cannot have a slash");
        }
        long beforeMillis = millis(before, -1);
        return new Search(
                text("prefix"),
                name.isEmpty() ? Search.ANY : pattern("name", name),
                conditions("tag", tag -> tag),
                conditions(
                        "metadata",
                        entry -> entry.toLowerCase(Locale.ROOT).replaceFirst("^" + UserMetadata.PREFIX, "")),
                size(minSize, 0),
                size(maxSize, Long.MAX_VALUE),
                millis(since, 0),
                beforeMillis < 0 ? Long.MAX_VALUE : Math.max(0, beforeMillis - 1),
                switch (text("sort")) {
                    case "", "key" -> Search.Order.KEY;
                    case "newest" -> Search.Order.NEWEST;
                    case "largest" -> Search.Order.LARGEST;
                    default -> throw invalid("sort", "must be key, newest or largest");
                });
    }

    private String text(String parameter) throws RequestException {
        List<String> values = query.all(parameter);
        if (values.size() > 1) {
            throw invalid(parameter, "can be given only once");
        }
        return values.isEmpty() ? "" : values.getFirst();
    }

    private List<Search.Condition> conditions(String parameter, UnaryOperator<String> storedName)
            throws RequestException {
        List<Search.Condition> conditions = new ArrayList<>();
        for (String condition : query.all(parameter)) {
            String[] parts = condition.split("=", 2);
            if (parts[0].isEmpty()) {
                throw invalid(parameter, "must be NAME or NAME=VALUE");
            }
            conditions.add(new Search.Condition(
                    storedName.apply(parts[0]), parts.length == 1 ? Search.ANY : pattern(parameter, parts[1])));
        }
        if (conditions.size() > MAX_CONDITIONS) {
            throw invalid(parameter, "can be given at most " + MAX_CONDITIONS + " times");
        }
        return conditions;
    }

    private static String pattern(String parameter, String pattern) throws RequestException {
        if (pattern.contains(Search.ANY) && pattern.length() > MAX_PATTERN_CHARS) {
            throw invalid(parameter, "can have at most " + MAX_PATTERN_CHARS + " characters if it has a wildcard");
        }
        return pattern;
    }

    private long size(String parameter, long absent) throws RequestException {
        String text = text(parameter);
        try {
            return text.isEmpty() ? absent : DataSize.parse(text).bytes();
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw invalid(parameter, "must be a number of bytes, or a size such as 10MiB");
        }
    }

    private long millis(String parameter, long absent) throws RequestException {
        String text = text(parameter);
        if (text.isEmpty()) {
            return absent;
        }
        try {
            return Math.max(
                    0, Moments.past(text, null, Instant.ofEpochMilli(nowMillis)).toEpochMilli());
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw invalid(
                    parameter,
                    "must be a time such as 2030-01-31T12:00:00Z, a day such as 2030-01-31, or an age such as 7d");
        }
    }

    private static RequestException invalid(String parameter, String rule) {
        return new RequestException(RequestError.INVALID_ARGUMENT, "The parameter '" + parameter + "' " + rule + ".")
                .with("ArgumentName", parameter);
    }
}
