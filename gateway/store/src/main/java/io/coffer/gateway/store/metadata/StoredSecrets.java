package io.coffer.gateway.store.metadata;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.identity.Password;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.switches.Switch;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Seals the secrets that releases before 0.6.0 stored as text: the hashes of passwords, and the address of a purge hook. Below cluster version 9
 * they stay as they are. One that a former version of the cluster key has sealed is sealed again. See {@code docs/internals/formats/sealed-secret.md}. Thread-safe.
 */
public record StoredSecrets(MetadataService metadata, Sealer sealer) {
    private static final String PREFIX = "sealed:";
    private static final String PASSWORD = "password hash";
    private static final String HOOK = "purge hook";
    private static final Pattern HOOK_VALUE =
            Pattern.compile("(?md)(?<=^" + Pattern.quote(Switch.PURGE_HOOK.name()) + "=).+");

    public Resealer resealer() {
        return new Resealer(metadata, sealer);
    }

    /** A password as it is stored. */
    public Password seal(Password password) throws RequestException {
        return password.withHash(seal(PASSWORD, password.hash()));
    }

    /** A password with the hash that it had before it was sealed. If another cluster key has sealed it, it matches nothing. */
    public Password open(Password stored) {
        return stored.withHash(open(PASSWORD, stored.hash()));
    }

    /** The lines of profile settings as they are stored. */
    public String sealLayer(String lines) throws RequestException {
        Matcher hook = HOOK_VALUE.matcher(lines);
        return hook.find() ? replaced(lines, hook, seal(HOOK, hook.group())) : lines;
    }

    public String openLayer(String stored) {
        Matcher hook = HOOK_VALUE.matcher(stored);
        return hook.find() ? replaced(stored, hook, open(HOOK, hook.group())) : stored;
    }

    /** Passes the purge hooks of the cluster, the profiles and the tenants, each with the name of its layer. */
    public void forEachHook(BiConsumer<String, String> action) throws RequestException {
        Pages.Action<String, RequestException> ofLayer = name -> {
            Matcher hook = HOOK_VALUE.matcher(
                    openLayer(NamedValue.ofText(metadata, name).read().value()));
            if (hook.find()) {
                action.accept(name, hook.group());
            }
        };
        ofLayer.accept(ValueNames.CLUSTER_SWITCHES);
        for (String prefix : List.of(ValueNames.PROFILE, ValueNames.TENANT_SWITCHES)) {
            resealer().forEachId(prefix, id -> ofLayer.accept(prefix + id));
        }
    }

    private static String replaced(String lines, Matcher found, String value) {
        return lines.substring(0, found.start()) + value + lines.substring(found.end());
    }

    private String seal(String purpose, String text) throws RequestException {
        if (text.startsWith(PREFIX)) {
            return PREFIX + resealer().text(purpose, text.substring(PREFIX.length()));
        }
        if (!metadata.hasReached(KnownVersions.RELEASE_0_6)) {
            return text;
        }
        ByteBuffer sealed = sealer.seal(purpose, text.getBytes(StandardCharsets.UTF_8));
        return PREFIX + StandardCharsets.US_ASCII.decode(Base64.getEncoder().encode(sealed));
    }

    /** An empty text stands for one that cannot be opened, so that it can still be replaced. */
    private String open(String purpose, String stored) {
        if (!stored.startsWith(PREFIX)) {
            return stored;
        }
        try {
            ByteBuffer sealed = ByteBuffer.wrap(Base64.getDecoder().decode(stored.substring(PREFIX.length())));
            return new String(sealer.open(purpose, sealed), StandardCharsets.UTF_8);
        } catch (GeneralSecurityException | IllegalArgumentException _) {
            return "";
        }
    }
}
