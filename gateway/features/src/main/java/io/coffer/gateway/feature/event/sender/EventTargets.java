package io.coffer.gateway.feature.event.sender;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Pages;
import io.coffer.gateway.store.metadata.Resealer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Stores the targets of the cluster, and those of each account. Thread-safe. */
public final class EventTargets {
    private static final int MAX_OF_CLUSTER = 100;
    private static final int MAX_OF_ACCOUNT = 20;
    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .build();

    private final MetadataService metadata;
    private final Sealer sealer;
    private final SecureRandom random;

    /** @param signingSecret empty unless it is a webhook */
    public record Stored(EventTarget target, String signingSecret) {}

    public EventTargets(MetadataService metadata, Sealer sealer, SecureRandom random) {
        this.metadata = metadata;
        this.sealer = sealer;
        this.random = random;
    }

    /** @param account empty for the targets of the cluster */
    public List<EventTarget> of(String account) throws RequestException {
        return value(account).read().value();
    }

    public Optional<EventTarget> find(TargetId id) throws RequestException {
        return of(id.account()).stream()
                .filter(target -> target.id().equals(id))
                .findFirst();
    }

    /** The targets that the buckets of an account may use, its own first. */
    public List<EventTarget> usableBy(String account) throws RequestException {
        return Stream.concat(of(account).stream(), of("").stream())
                .filter(target -> target.isOpenTo(account))
                .toList();
    }

    /**
     * Adds or replaces a target.
     *
     * @throws IllegalArgumentException with the cause, if the definition is wrong or there are too many targets
     */
    public Stored put(TargetId id, TargetDefinition given) throws RefusedException, RequestException {
        return put(id, given, ExpectedRevision.ANY);
    }

    /** The same in the place of one revision. */
    public Stored put(TargetId id, TargetDefinition given, ExpectedRevision expected)
            throws RefusedException, RequestException {
        given.check(id.name());
        TargetSecrets secrets = given.secrets().completed(random);
        TargetUrl url = TargetUrl.parse(secrets.url());
        if (!id.belongsToCluster() && url.kind() != TargetKind.WEBHOOK) {
            throw new IllegalArgumentException(
                    "an account can only have webhooks; an operator adds brokers for the cluster");
        }
        ByteBuffer sealed = sealer.seal(id.consumer(), JSON.writeValueAsBytes(secrets));
        EventTarget target = new EventTarget(
                id,
                url.kind(),
                url.shown(),
                given.format(),
                given.accounts(),
                StandardCharsets.US_ASCII
                        .decode(Base64.getEncoder().encode(sealed))
                        .toString(),
                given.setsAside(),
                "",
                given.hasOwnTimeout() ? given.timeout().toMillis() : 0,
                secrets.hasCertificate() ? expiryOf(secrets) : 0);
        int most = id.belongsToCluster() ? MAX_OF_CLUSTER : MAX_OF_ACCOUNT;
        value(id.account()).update(targets -> {
            expected.require(targets.stream()
                    .filter(old -> old.id().equals(id))
                    .map(EventTarget::revision)
                    .findFirst()
                    .orElse(Revisions.NONE));
            List<EventTarget> next = Stream.concat(without(targets, id).stream(), Stream.of(target))
                    .sorted(Comparator.comparing(one -> one.id().name()))
                    .toList();
            if (next.size() > most) {
                throw new IllegalArgumentException("there are already " + most + " targets");
            }
            return next;
        });
        return new Stored(target, secrets.signingSecret());
    }

    /** Passes the name of each target that has secrets, with a text that changes with them. The address of a webhook counts as one. */
    public void forEachSecret(BiConsumer<String, String> action) throws RequestException {
        Pages.Action<String, RequestException> ofOwner = account -> of(account).forEach(target -> {
            try {
                TargetSecrets secrets = secretsOf(target);
                String all = secrets.password() + secrets.signingSecret() + secrets.key();
                if (!all.isEmpty() || !secrets.url().equals(target.url())) {
                    action.accept(target.id().name(), secrets.url() + all);
                }
            } catch (IOException _) {
                // It is of no use to this cluster either.
            }
        });
        ofOwner.accept("");
        new Resealer(metadata, sealer).forEachId(ValueNames.ACCOUNT_EVENT_TARGETS, ofOwner);
    }

    private long expiryOf(TargetSecrets secrets) {
        try {
            Instant expires = secrets.identity().expires();
            if (expires.isBefore(metadata.dateClock().instant())) {
                throw new IllegalArgumentException("the client certificate has expired at " + expires);
            }
            return expires.toEpochMilli();
        } catch (IOException e) {
            throw new IllegalArgumentException("the client certificate is refused: " + e.getMessage());
        }
    }

    /** The names of the parts in which a stored target differs from a definition. Without a signing secret, that of a webhook always differs. */
    public List<String> differences(EventTarget target, TargetDefinition wanted) {
        TargetSecrets stored;
        try {
            stored = secretsOf(target);
        } catch (IOException _) {
            return List.of("url");
        }
        TargetSecrets given = wanted.secrets();
        return Stream.of(
                        Map.entry("url", stored.url().equals(given.url())),
                        Map.entry("format", target.format() == wanted.format()),
                        Map.entry("accounts", target.accounts().equals(wanted.accounts())),
                        Map.entry("user", stored.user().equals(given.user())),
                        Map.entry("password", stored.password().equals(given.password())),
                        Map.entry("signingSecret", stored.signingSecret().equals(given.signingSecret())),
                        Map.entry("ca", stored.ca().equals(given.ca())),
                        Map.entry("certificate", stored.certificate().equals(given.certificate())),
                        Map.entry("key", stored.key().equals(given.key())),
                        Map.entry(
                                "timeout",
                                target.timeout().toMillis() == wanted.timeout().toMillis()),
                        Map.entry("setAside", target.setsAside() == wanted.setsAside()))
                .filter(part -> !part.getValue())
                .map(Map.Entry::getKey)
                .toList();
    }

    public void remove(TargetId id) throws RefusedException, RequestException {
        value(id.account()).update(targets -> without(targets, id));
    }

    /** Stores a warning for the lists of targets, unless the target has been set again. */
    void noteWarning(EventTarget target, String warning) throws RefusedException, RequestException {
        value(target.id().account())
                .update(targets -> targets.stream()
                        .map(one -> one.sealed().equals(target.sealed()) ? one.withWarning(warning) : one)
                        .toList());
    }

    public void reseal(Resealer resealer) throws RefusedException, RequestException {
        Pages.Action<String, RefusedException> ofOwner = account -> value(account)
                .update(targets -> targets.stream()
                        .map(one -> one.withSealed(resealer.text(one.id().consumer(), one.sealed())))
                        .toList());
        ofOwner.accept("");
        resealer.forEachId(ValueNames.ACCOUNT_EVENT_TARGETS, ofOwner);
    }

    TargetSecrets secretsOf(EventTarget target) throws IOException {
        try {
            return JSON.readValue(
                    sealer.open(
                            target.id().consumer(),
                            ByteBuffer.wrap(Base64.getDecoder().decode(target.sealed()))),
                    TargetSecrets.class);
        } catch (GeneralSecurityException e) {
            throw new IOException("its definition was sealed with another cluster key; set the target again");
        }
    }

    private static List<EventTarget> without(List<EventTarget> targets, TargetId id) {
        return targets.stream().filter(target -> !target.id().equals(id)).toList();
    }

    private NamedValue<List<EventTarget>, RequestException> value(String account) {
        String name = account.isEmpty() ? ValueNames.EVENT_TARGETS : ValueNames.ACCOUNT_EVENT_TARGETS + account;
        return new NamedValue<>(metadata, name, List.of(), EventTargets::decode, EventTargets::encode);
    }

    static List<EventTarget> decode(ByteBuffer bytes) {
        return List.of(JSON.readValue(StandardCharsets.UTF_8.decode(bytes).toString(), EventTarget[].class));
    }

    static ByteBuffer encode(List<EventTarget> targets) {
        return ByteBuffer.wrap(JSON.writeValueAsBytes(targets));
    }
}
