package io.coffer.it.theft;

import io.coffer.it.Authenticator;
import io.coffer.it.event.Webhook;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One site of the pair, with its receivers of alarms and audit records, and the variables of its calls. */
final class Site implements AutoCloseable {
    private static final Pattern VARIABLE = Pattern.compile("\\$([a-zA-Z]+)");
    private static final Pattern SWIFT = Pattern.compile("Swift on (\\S+)");

    final String name;
    final Webhook alarms = new Webhook();
    final Webhook audit = new Webhook();
    final ProtectedObjects objects;
    final Store swift;

    /** Has the permanent key of the root. */
    final Client root;

    private final Map<String, String> shared;
    private final Map<String, String> variables = new HashMap<>();
    private final List<Store> keys = new ArrayList<>();

    /**
     * @param log the output of the gateway
     * @param shared the variables of both sites
     */
    Site(String name, Store rootKey, String log, ProtectedObjects objects, Map<String, String> shared)
            throws IOException {
        this.name = name;
        this.objects = objects;
        this.shared = shared;
        URI address = URI.create(
                SWIFT.matcher(log).results().findFirst().orElseThrow().group(1));
        swift = new Store(address, address, "unused", "unused");
        root = new Client(this, rootKey, "", "");
        keys.addAll(List.of(swift, rootKey));
        variables.put("site", name);
    }

    /** The arguments may be variables. */
    Client client(String accessKey, String secretKey) {
        keys.add(new Store(root.key().endpoint(), root.key().adminEndpoint(), fill(accessKey), fill(secretKey)));
        return new Client(this, keys.getLast(), "", "");
    }

    /** The seed of a new device also sets two of its codes. */
    void set(String variable, String value) {
        variables.put(variable, value);
        if (variable.equals("encodedSeed")) {
            set("seed", new String(Base64.getDecoder().decode(value), StandardCharsets.US_ASCII));
        } else if (variable.equals("seed")) {
            Authenticator device = new Authenticator(value.matches("[A-Z2-7]+") ? value : "AAAAAAAA");
            Instant now = Instant.now();
            variables.putAll(Map.of("firstCode", device.at(now), "secondCode", device.at(now.plusSeconds(30))));
        }
    }

    /** Replaces the variables in a text, and those in their values. */
    String fill(String text) {
        return VARIABLE.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(fill(Objects.requireNonNull(
                        variables.getOrDefault(found.group(1), shared.get(found.group(1))), found.group()))));
    }

    @Override
    public void close() {
        keys.forEach(Store::close);
        alarms.close();
        audit.close();
    }
}
