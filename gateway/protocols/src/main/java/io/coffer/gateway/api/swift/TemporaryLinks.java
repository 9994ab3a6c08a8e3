package io.coffer.gateway.api.swift;

import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.seal.Hmacs;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.UriEncoding;
import io.coffer.gateway.core.policy.IpRange;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks temporary links. Thread-safe.
 *
 * @see <a href="https://docs.openstack.org/swift/latest/api/temporary_url_middleware.html">Swift: temporary URL middleware</a>
 */
final class TemporaryLinks {
    static final List<String> METHODS = List.of("GET", "HEAD", "PUT", "POST", "DELETE");

    private static final String SIGNATURE = "temp_url_sig";
    private static final String PREFIX = "temp_url_prefix";
    private static final Map<Integer, String> ALGORITHMS_BY_BYTES =
            Map.of(20, Hmacs.SHA_1, 32, Hmacs.SHA_256, 64, Hmacs.SHA_512);

    /** A link is for one object, and these would reach others. */
    private static final List<String> FORBIDDEN = List.of(Manifest.DYNAMIC_HEADER, "X-Copy-From");

    private final ContainerNames names;
    private final StoredMetadata stored;
    private final Tokens tokens;

    TemporaryLinks(ContainerNames names, StoredMetadata stored, Tokens tokens) {
        this.names = names;
        this.stored = stored;
        this.tokens = tokens;
    }

    static boolean isIn(Call call) {
        return call.hasParameter(SIGNATURE) || call.hasParameter("temp_url_expires");
    }

    Client check(Call call, Account account, Address address) throws RequestException {
        if (address.object().isEmpty() || !METHODS.contains(call.method())) {
            throw Tokens.unauthorized("a link is for an object, and not for this method");
        }
        byte[] signature = signature(call.parameter(SIGNATURE));
        List<String> texts = signable(call, address);
        Optional<LinkKey> key = signer(call, account, stored.recent(account), texts, signature);
        Bucket only = key.isPresent()
                ? null
                : names.find(account, address.container(), false).orElse(null);
        if (only != null) {
            key = signer(call, account, stored.of(only), texts, signature);
        }
        if (key.isEmpty()) {
            throw Tokens.unauthorized("no key of the account or the container has signed the link");
        }
        boolean writes = !call.method().equals("GET") && !call.method().equals("HEAD");
        if (writes
                && (call.hasParameter(Manifest.PARAMETER) || FORBIDDEN.stream().anyMatch(call.headers()::contains))) {
            throw Texts.invalid(
                    "A temporary link can neither copy an object nor write a manifest or delete its segments.");
        }
        return new Client(tokens.holder(key.get()), true, only == null ? null : only.id());
    }

    private static Optional<LinkKey> signer(
            Call call, Account account, Metadata metadata, List<String> texts, byte[] signature) {
        String algorithm = Objects.requireNonNull(ALGORITHMS_BY_BYTES.get(signature.length));
        return metadata.linkKeys(account, call.dependencies.sealer()).values().stream()
                .filter(key -> texts.stream()
                        .anyMatch(text -> MessageDigest.isEqual(
                                signature, Hmacs.sign(algorithm, Texts.utf8(key.secret()), Texts.utf8(text)))))
                .findFirst();
    }

    /** Reads hexadecimal digits, or a form such as {@code sha512:BASE64}. */
    private static byte[] signature(String text) throws RequestException {
        int colon = text.indexOf(':');
        try {
            byte[] bytes = colon < 0
                    ? HexFormat.of().parseHex(text)
                    : Base64.getUrlDecoder()
                            .decode(text.substring(colon + 1)
                                    .replace('+', '-')
                                    .replace(' ', '-')
                                    .replace('/', '_'));
            if (ALGORITHMS_BY_BYTES.containsKey(bytes.length)) {
                return bytes;
            }
        } catch (IllegalArgumentException e) {
            // It is refused below.
        }
        throw Tokens.unauthorized("the signature of the link is malformed");
    }

    /** The texts whose signature allows this request. A link for GET, PUT or POST also allows HEAD. */
    private static List<String> signable(Call call, Address address) throws RequestException {
        long expires = seconds(call.parameter("temp_url_expires"));
        if (expires < TimeUnit.MILLISECONDS.toSeconds(call.nowMillis)) {
            throw Tokens.unauthorized("the link has expired");
        }
        String range = call.parameter("temp_url_ip_range");
        if (!range.isEmpty()
                && IpRange.parse(range)
                        .filter(allowed ->
                                allowed.contains(call.exchange.peer().address().getAddress()))
                        .isEmpty()) {
            throw Tokens.unauthorized("the link is for other addresses");
        }
        if (!address.object().startsWith(call.parameter(PREFIX))) {
            throw Tokens.unauthorized("the link is for another prefix");
        }
        String path = call.hasParameter(PREFIX)
                ? "prefix:" + address.containerPath() + "/" + call.parameter(PREFIX)
                : address.containerPath() + "/" + address.object();
        return (call.method().equals("HEAD") ? Stream.of("HEAD", "GET", "PUT", "POST") : Stream.of(call.method()))
                .map(method -> (range.isEmpty() ? "" : "ip=" + range + "\n") + method + "\n" + expires + "\n" + path)
                .toList();
    }

    private static long seconds(String text) throws RequestException {
        try {
            return text.endsWith("Z") ? Instant.parse(text).getEpochSecond() : Long.parseLong(text);
        } catch (DateTimeParseException | NumberFormatException e) {
            throw Tokens.unauthorized("the end of the link is malformed");
        }
    }

    /** The {@code Content-Disposition} of a download; null for the object's own. */
    static @Nullable String disposition(Call call, ObjectVersion version) {
        String name = call.parameter("filename");
        if (call.hasParameter("inline")) {
            return name.isEmpty() ? "inline" : named("inline", name);
        }
        if (name.isEmpty() && version.attributes().headers().containsKey("content-disposition")) {
            return null;
        }
        return named(
                "attachment",
                name.isEmpty() ? version.key().substring(version.key().lastIndexOf('/') + 1) : name);
    }

    private static String named(String kind, String name) {
        String encoded = UriEncoding.path(name);
        return kind + "; filename=\"" + encoded.replace("%20", " ") + "\"; filename*=UTF-8''" + encoded;
    }
}
