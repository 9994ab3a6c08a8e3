package io.coffer.gateway.core.xml;

import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How a bucket is served as a website: either all requests are redirected, or it has an index document.
 *
 * @param redirectAll has only a host and perhaps a protocol; null for a site that serves its objects
 * @param indexSuffix the name of the start page of each folder; empty where all requests are redirected
 * @param errorKey the page for errors; null for none
 * @param rules the first one that matches counts
 * @see <a href="https://docs.aws.amazon.com/AmazonS3/latest/API/API_PutBucketWebsite.html">S3: PutBucketWebsite</a>
 */
public record WebsiteConfiguration(
        @Nullable Redirect redirectAll,
        String indexSuffix,
        @Nullable String errorKey,
        List<Rule> rules) {
    private static final String ROOT = "WebsiteConfiguration";
    private static final String REDIRECT_ALL = "RedirectAllRequestsTo";
    private static final String INDEX = "IndexDocument";
    private static final String ERROR = "ErrorDocument";
    private static final String RULES = "RoutingRules";
    private static final String RULE = "RoutingRule";
    private static final String CONDITION = "Condition";
    private static final String REDIRECT = "Redirect";
    private static final String KEY_PREFIX = "KeyPrefixEquals";
    private static final String ERROR_CODE = "HttpErrorCodeReturnedEquals";
    private static final String HOST = "HostName";
    private static final String PROTOCOL = "Protocol";
    private static final String REPLACE_PREFIX = "ReplaceKeyPrefixWith";
    private static final String REPLACE_KEY = "ReplaceKeyWith";
    private static final String REDIRECT_CODE = "HttpRedirectCode";

    private static final int MAX_RULES = 50;
    private static final int MAX_KEY_BYTES = 1024;

    /** A host with an optional port. Amazon lets a path follow, and people use that. */
    private static final Pattern HOST_FORM = Pattern.compile("[\\w.\\[\\]:-]{1,261}(?<!:)(/[!-~]{0,1024})?");

    /**
     * Where visitors are sent. A null component leaves that part of their request unchanged.
     *
     * @param code null for 301
     */
    public record Redirect(
            @Nullable String protocol,
            @Nullable String host,
            @Nullable String replacePrefix,
            @Nullable String replaceKey,
            @Nullable Integer code) {}

    /**
     * A redirection for some requests.
     *
     * @param keyPrefix null for all keys
     * @param errorCode the status that the request would get otherwise; null for a rule that applies before the object is looked for
     */
    public record Rule(@Nullable String keyPrefix, @Nullable Integer errorCode, Redirect redirect) {}

    public WebsiteConfiguration {
        rules = List.copyOf(rules);
    }

    public static WebsiteConfiguration parse(ByteBuffer document) throws RequestException {
        XmlElement root = XmlElement.parse(document, ROOT).only(Set.of(REDIRECT_ALL, INDEX, ERROR, RULES));
        XmlElement all = root.child(REDIRECT_ALL);
        if (all == null) {
            return new WebsiteConfiguration(
                    null, indexSuffix(root.child(INDEX)), errorKey(root.child(ERROR)), rules(root.child(RULES)));
        }
        if (root.children().size() > 1) {
            throw RequestException.invalidArgument(
                    "RedirectAllRequestsTo cannot be provided in conjunction with other Routing Rules.",
                    REDIRECT_ALL,
                    "not null");
        }
        if (!all.only(Set.of(HOST, PROTOCOL)).has(HOST)) {
            throw XmlElement.malformed();
        }
        return new WebsiteConfiguration(redirect(all), "", null, List.of());
    }

    private static String indexSuffix(@Nullable XmlElement index) throws RequestException {
        if (index == null) {
            throw RequestException.invalidArgument(
                    "A value for IndexDocument Suffix must be provided if RedirectAllRequestsTo is empty",
                    INDEX,
                    "null");
        }
        String suffix = index.only(Set.of("Suffix")).requiredTextOf("Suffix");
        if (!isKey(suffix) || suffix.contains("/")) {
            throw RequestException.invalidArgument("The IndexDocument Suffix is not well formed", INDEX, suffix);
        }
        return suffix;
    }

    private static @Nullable String errorKey(@Nullable XmlElement error) throws RequestException {
        if (error == null) {
            return null;
        }
        String key = error.only(Set.of("Key")).requiredTextOf("Key");
        if (!isKey(key)) {
            throw RequestException.invalidArgument("The ErrorDocument Key is not well formed", ERROR, key);
        }
        return key;
    }

    private static boolean isKey(String text) {
        return !text.isEmpty() && text.getBytes(StandardCharsets.UTF_8).length <= MAX_KEY_BYTES;
    }

    private static List<Rule> rules(@Nullable XmlElement list) throws RequestException {
        List<Rule> rules = new ArrayList<>();
        if (list == null) {
            return rules;
        }
        int count = list.only(Set.of(RULE)).children().size();
        if (count == 0) {
            throw XmlElement.malformed();
        }
        if (count > MAX_RULES) {
            throw invalid(count
                    + " routing rules provided, the number of routing rules in a website configuration is limited to "
                    + MAX_RULES + ".");
        }
        for (XmlElement rule : list.children()) {
            rules.add(rule(rule.only(Set.of(CONDITION, REDIRECT))));
        }
        return rules;
    }

    private static Rule rule(XmlElement rule) throws RequestException {
        XmlElement redirect = rule.child(REDIRECT);
        if (redirect == null) {
            throw XmlElement.malformed();
        }
        if (redirect.only(Set.of(HOST, PROTOCOL, REPLACE_PREFIX, REPLACE_KEY, REDIRECT_CODE))
                .children()
                .isEmpty()) {
            throw invalid(
                    "Redirect cannot be empty. It must contain at least one of HostName, Protocol, ReplaceKeyPrefixWith,"
                            + " ReplaceKeyWith and HttpRedirectCode.");
        }
        XmlElement condition = rule.child(CONDITION);
        if (condition == null) {
            return new Rule(null, null, redirect(redirect));
        }
        if (condition.only(Set.of(KEY_PREFIX, ERROR_CODE)).children().isEmpty()) {
            throw invalid(
                    "Condition cannot be empty. To redirect all requests without a condition, the condition element shouldn't be present.");
        }
        Integer code = number(condition, ERROR_CODE);
        if (code != null && (code < 400 || code > 599)) {
            throw invalid("The provided HTTP error code (" + code + ") is not valid. Valid codes are 4XX or 5XX.");
        }
        return new Rule(condition.textOf(KEY_PREFIX), code, redirect(redirect));
    }

    private static Redirect redirect(XmlElement redirect) throws RequestException {
        String protocol = redirect.has(PROTOCOL) ? redirect.requiredWordOf(PROTOCOL) : null;
        if (protocol != null && !protocol.equals("http") && !protocol.equals("https")) {
            throw invalid(
                    "Invalid protocol, protocol can be http or https. If not defined the protocol will be selected automatically.");
        }
        String host = redirect.has(HOST) ? redirect.requiredWordOf(HOST) : null;
        if (host != null && !HOST_FORM.matcher(host).matches()) {
            throw invalid("A host name must be provided in ASCII and without a protocol (e.g. \"example.com\").");
        }
        if (redirect.has(REPLACE_PREFIX) && redirect.has(REPLACE_KEY)) {
            throw invalid("You can only define ReplaceKeyPrefix or ReplaceKey but not both.");
        }
        Integer code = number(redirect, REDIRECT_CODE);
        if (code != null && (code <= 300 || code > 399)) {
            throw invalid(
                    "The provided HTTP redirect code (" + code + ") is not valid. Valid codes are 3XX except 300.");
        }
        return new Redirect(
                protocol, host, replacement(redirect, REPLACE_PREFIX), replacement(redirect, REPLACE_KEY), code);
    }

    private static @Nullable String replacement(XmlElement redirect, String name) throws RequestException {
        String text = redirect.textOf(name);
        if (text != null && !text.isEmpty() && !isKey(text)) {
            throw invalid(name + " is longer than " + MAX_KEY_BYTES + " bytes.");
        }
        return text;
    }

    private static @Nullable Integer number(XmlElement parent, String name) throws RequestException {
        String text = parent.textOf(name);
        return text == null ? null : (int) XmlElement.number(text, Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    private static RequestException invalid(String message) {
        return new RequestException(RequestError.INVALID_REQUEST, message);
    }

    public ByteBuffer toXml() {
        XmlWriter xml = new XmlWriter().root(ROOT);
        if (redirectAll != null) {
            write(REDIRECT_ALL, redirectAll, xml);
        } else {
            xml.open(INDEX).element("Suffix", indexSuffix).close(INDEX);
        }
        if (errorKey != null) {
            xml.open(ERROR).element("Key", errorKey).close(ERROR);
        }
        if (!rules.isEmpty()) {
            xml.open(RULES);
            rules.forEach(rule -> write(rule, xml));
            xml.close(RULES);
        }
        return xml.close(ROOT).document();
    }

    private static void write(Rule rule, XmlWriter xml) {
        xml.open(RULE);
        if (rule.keyPrefix() != null || rule.errorCode() != null) {
            xml.open(CONDITION)
                    .elementIfPresent(ERROR_CODE, Objects.toString(rule.errorCode(), null))
                    .elementIfPresent(KEY_PREFIX, rule.keyPrefix())
                    .close(CONDITION);
        }
        write(REDIRECT, rule.redirect(), xml);
        xml.close(RULE);
    }

    private static void write(String element, Redirect redirect, XmlWriter xml) {
        xml.open(element)
                .elementIfPresent(HOST, redirect.host())
                .elementIfPresent(REDIRECT_CODE, Objects.toString(redirect.code(), null))
                .elementIfPresent(PROTOCOL, redirect.protocol())
                .elementIfPresent(REPLACE_PREFIX, redirect.replacePrefix())
                .elementIfPresent(REPLACE_KEY, redirect.replaceKey())
                .close(element);
    }
}
