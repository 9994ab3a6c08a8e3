package io.coffer.gateway.api.swift;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Header;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.json.JsonReader;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.store.metadata.Resealer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The Swift metadata of an account or a container. See {@code docs/internals/formats/swift.md}.
 *
 * @param name the container's name if its bucket has a derived name; otherwise empty
 * @param values by their names in lower case, without the header's prefix
 * @param keys the sealed {@link LinkKey}s, by the same kind of names
 */
record Metadata(String name, Map<String, String> values, Map<String, String> keys) {
    static final Metadata EMPTY = new Metadata("", Map.of(), Map.of());

    static final int MAX_COUNT = 90;
    static final int MAX_NAME_BYTES = 128;
    static final int MAX_VALUE_BYTES = 256;
    static final int MAX_BYTES = 4096;

    private static final Set<String> KEYS = Set.of("temp-url-key", "temp-url-key-2");

    /** Swift would enforce these, so storing them would mislead. */
    private static final Set<String> QUOTAS = Set.of("quota-bytes", "quota-count");

    Metadata {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
        keys = Collections.unmodifiableMap(new TreeMap<>(keys));
    }

    /**
     * The changes in a request's headers. An empty value removes its name, and as in Swift an underscore is a hyphen.
     *
     * @param level {@code account} or {@code container}
     */
    static Map<String, String> changes(Headers headers, String level) throws RequestException {
        String set = "x-" + level + "-meta-";
        String remove = "x-remove-" + level + "-meta-";
        Map<String, String> changes = new TreeMap<>();
        for (Header line : headers) {
            String header = line.lowerCaseName().replace('_', '-');
            if (header.startsWith(set)) {
                changes.put(header.substring(set.length()), Texts.ofHeader(line.value()));
            } else if (header.startsWith(remove)) {
                changes.putIfAbsent(header.substring(remove.length()), "");
            }
        }
        for (Map.Entry<String, String> change : changes.entrySet()) {
            check(change.getKey(), Texts.utf8(change.getValue()).length);
            if (QUOTAS.contains(change.getKey()) && !change.getValue().isEmpty()) {
                throw Texts.invalid(
                        "Quotas are not set through Swift's API here. An operator sets them with 'coffer admin quota'.");
            }
        }
        requireFitting(changes);
        return changes;
    }

    /** The messages of the limits are Swift's, because programs look for them. */
    static void check(String name, int valueBytes) throws RequestException {
        if (name.isEmpty() || name.length() > MAX_NAME_BYTES) {
            throw Texts.invalid(name.isEmpty() ? "Metadata name cannot be empty" : "Metadata name too long");
        }
        if (valueBytes > MAX_VALUE_BYTES) {
            throw Texts.invalid("Metadata value longer than " + MAX_VALUE_BYTES);
        }
    }

    static void checkCount(long items) throws RequestException {
        if (items > MAX_COUNT) {
            throw Texts.invalid("Too many metadata items; max " + MAX_COUNT);
        }
    }

    private static void requireFitting(Map<String, String> all) throws RequestException {
        List<Integer> sizes = all.entrySet().stream()
                .filter(one -> !one.getValue().isEmpty())
                .map(one -> Texts.utf8(one.getKey() + one.getValue()).length)
                .toList();
        checkCount(sizes.size());
        if (sizes.stream().mapToInt(size -> size).sum() > MAX_BYTES) {
            throw Texts.invalid("Total metadata too large; max " + MAX_BYTES);
        }
    }

    Metadata named(String container) {
        return new Metadata(container, values, keys);
    }

    Metadata with(Map<String, String> changes, Identity.Signed by, Sealer sealer) throws RequestException {
        Map<String, String> nextValues = new HashMap<>(values);
        Map<String, String> nextKeys = new HashMap<>(keys);
        changes.forEach((key, value) -> {
            if (value.isEmpty()) {
                nextValues.remove(key);
                nextKeys.remove(key);
            } else if (KEYS.contains(key)) {
                nextKeys.put(key, LinkKey.of(value, by).seal(sealer));
            } else {
                nextValues.put(key, value);
            }
        });
        requireFitting(nextValues);
        return new Metadata(name, nextValues, nextKeys);
    }

    Metadata resealed(AccountId account, Resealer resealer) {
        Map<String, String> next = new HashMap<>(keys);
        next.replaceAll((_, key) -> resealer.text(LinkKey.sealedFor(account), key));
        return new Metadata(name, values, next);
    }

    /** The keys that this cluster has sealed for the account. */
    Map<String, LinkKey> linkKeys(Account account, Sealer sealer) {
        Map<String, LinkKey> opened = new TreeMap<>();
        keys.forEach(
                (key, text) -> LinkKey.open(text, account.id(), sealer).ifPresent(found -> opened.put(key, found)));
        return opened;
    }

    void write(String prefix, Call call, Account account, Headers.Builder headers) throws RequestException {
        values.forEach((key, value) -> headers.add(prefix + Headers.capitalized(key), Texts.asHeader(value)));
        if (keys.isEmpty()
                || call.dependencies
                        .identities()
                        .safeguards()
                        .lacksSecondFactor(call.client().identity())) {
            return;
        }
        linkKeys(account, call.dependencies.sealer()).forEach((key, found) -> {
            if (found.isShownTo(call.client().identity())) {
                headers.add(prefix + Headers.capitalized(key), Texts.asHeader(found.secret()));
            }
        });
    }

    String encode() {
        ObjectNode document = JsonNodeFactory.instance.objectNode().put("name", name);
        values.forEach(document.putObject("values")::put);
        keys.forEach(document.putObject("keys")::put);
        return document.toString();
    }

    static Metadata decode(@Nullable ByteBuffer stored) {
        if (stored == null || !stored.hasRemaining()) {
            return EMPTY;
        }
        JsonNode document = JsonReader.checkedTree(
                StandardCharsets.UTF_8.decode(stored.duplicate()).toString());
        return new Metadata(
                document.path("name").asString(""), texts(document.path("values")), texts(document.path("keys")));
    }

    private static Map<String, String> texts(JsonNode object) {
        return object.propertyStream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, member -> member.getValue().asString("")));
    }
}
