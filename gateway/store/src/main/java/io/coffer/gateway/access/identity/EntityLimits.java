package io.coffer.gateway.access.identity;

import io.coffer.common.metadata.identity.Entity;
import io.coffer.common.metadata.identity.EntityInfo;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.Group;
import io.coffer.common.metadata.identity.ManagedPolicy;
import io.coffer.common.metadata.identity.OpenIdProvider;
import io.coffer.common.metadata.identity.Permissions;
import io.coffer.common.metadata.identity.PolicyHolder;
import io.coffer.common.metadata.identity.Role;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.IdentityPolicy;
import io.coffer.gateway.core.policy.TrustPolicy;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The limits on entities and keys, for every protocol. {@code docs/reference/access.md} lists these limits. */
public final class EntityLimits {
    /** Bytes of one managed policy, of one key's policy, and of all inline policies of a user, group or role together. */
    public static final int POLICY_BYTES = 20 << 10;

    public static final int TRUST_POLICY_BYTES = 8 << 10;
    public static final int POLICY_VERSIONS = 5;
    public static final int ATTACHED_POLICIES = 20;
    public static final int GROUPS_OF_USER = 200;
    public static final int SSH_KEYS_OF_USER = 10;
    public static final int TAGS = 50;
    public static final int MAX_SESSION_SECONDS = 12 * 3600;

    private static final int DESCRIPTION = 1000;
    private static final int PROVIDER_CLIENTS = 100;
    private static final int THUMBPRINTS = 5;

    /** Amazon's names, and also the letters and inner spaces that the names in directories have. */
    private static final Pattern NAME = Pattern.compile("(?! )[\\p{L}\\p{M}\\p{N}_+=,.@ -]{1,128}(?<! )");

    private static final Pattern PROVIDER_NAME = Pattern.compile("[\\x21-\\x7e&&[^*?#]]{1,255}");
    private static final Pattern PATH = Pattern.compile("/|/[\\x21-\\x7e]{1,510}/");
    private static final Pattern TAG_KEY = Pattern.compile("[\\p{L}\\p{Z}\\p{N}_.:/=+@-]{1,128}");
    private static final Pattern TAG_VALUE = Pattern.compile("[\\p{L}\\p{Z}\\p{N}_.:/=+@-]{0,256}");

    /** The most accounts that a tenant's administrator can bring its tenant to. One page of the system group holds them. */
    public static final int ACCOUNTS_OF_TENANT = 1000;

    private EntityLimits() {}

    /** The most entities of a kind in one account. */
    public static int count(EntityKind kind) {
        return switch (kind) {
            case USER -> 2_000_000;
            case GROUP, ROLE, POLICY -> 100_000;
            case PROVIDER -> 100;
        };
    }

    public static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    /** Documents that {@code before} has too are not parsed again, so that one which a later release refuses hinders no other change. */
    static void check(@Nullable Entity before, Entity entity) throws RequestException {
        check(entity.info(), entity.kind());
        if (entity instanceof PolicyHolder holder) {
            check(before instanceof PolicyHolder old ? old.permissions() : Permissions.NONE, holder.permissions());
        }
        switch (entity) {
            case User user -> atMost(user.groups().size(), GROUPS_OF_USER, "groups for one user");
            case Group _ -> {}
            case Role role -> {
                valid(
                        role.maxSessionSeconds() >= Role.DEFAULT_SESSION_SECONDS
                                && role.maxSessionSeconds() <= MAX_SESSION_SECONDS,
                        "The longest session of a role is 3600 to " + MAX_SESSION_SECONDS + " seconds.");
                if (!(before instanceof Role old && old.trustPolicy().equals(role.trustPolicy()))) {
                    checkTrustPolicy(role.trustPolicy());
                }
            }
            case ManagedPolicy policy -> {
                atMost(policy.versions().size(), POLICY_VERSIONS, "versions of one policy");
                valid(policy.version(policy.defaultVersion()).isPresent(), "A policy needs its default version.");
                for (ManagedPolicy.Version version : policy.versions()) {
                    if (!(before instanceof ManagedPolicy old && old.versions().contains(version))) {
                        checkPolicy(version.document());
                    }
                }
            }
            case OpenIdProvider provider -> {
                atMost(provider.clientIds().size(), PROVIDER_CLIENTS, "client ids for one provider");
                atMost(provider.thumbprints().size(), THUMBPRINTS, "thumbprints for one provider");
                valid(
                        Stream.concat(provider.clientIds().stream(), provider.thumbprints().stream())
                                .allMatch(text -> !text.isEmpty() && text.length() <= 255),
                        "A client id or thumbprint has 1 to 255 characters.");
            }
        }
    }

    private static void check(EntityInfo info, EntityKind kind) throws RequestException {
        if (kind == EntityKind.PROVIDER) {
            valid(
                    PROVIDER_NAME.matcher(info.name()).matches(),
                    "A provider's URL has at most 255 characters, and no query.");
        } else {
            checkName(info.name());
        }
        valid(
                PATH.matcher(info.path()).matches(),
                "A path begins and ends with / and has at most 512 printable ASCII characters.");
        checkDescription(info.description(), DESCRIPTION);
        checkTags(info.tags());
    }

    private static void check(Permissions before, Permissions now) throws RequestException {
        atMost(now.attached().size(), ATTACHED_POLICIES, "attached policies");
        atMost(
                now.inline().values().stream().mapToLong(EntityLimits::bytes).sum(),
                POLICY_BYTES,
                "bytes for all inline policies together");
        for (Map.Entry<String, String> inline : now.inline().entrySet()) {
            if (!inline.getValue().equals(before.inline().get(inline.getKey()))) {
                checkName(inline.getKey());
                checkPolicy(inline.getValue());
            }
        }
    }

    private static void checkName(String name) throws RequestException {
        valid(isName(name), "A name has 1 to 128 letters, digits, inner spaces and _+=,.@-");
    }

    public static void checkTags(Map<String, String> tags) throws RequestException {
        atMost(tags.size(), TAGS, "tags");
        valid(
                tags.entrySet().stream()
                        .allMatch(tag -> TAG_KEY.matcher(tag.getKey()).matches()
                                && TAG_VALUE.matcher(tag.getValue()).matches()),
                "A tag's key has 1 to 128, and its value up to 256 letters, digits, spaces and _.:/=+@-");
    }

    public static void checkTrustPolicy(String document) throws RequestException {
        atMost(bytes(document), TRUST_POLICY_BYTES, "bytes for a trust policy");
        List<String> open = TrustPolicy.parse(document).openProviders();
        if (!open.isEmpty()) {
            throw new RequestException(
                    RequestError.MALFORMED_POLICY_DOCUMENT,
                    "The trust policy would admit every customer of " + open.getFirst()
                            + ". Add a condition on the claim sub that names your organisation or project.");
        }
    }

    public static void checkPolicy(String document) throws RequestException {
        atMost(bytes(document), POLICY_BYTES, "bytes for a policy");
        IdentityPolicy.parse(document, "");
    }

    static void checkDescription(String text, int limit) throws RequestException {
        valid(
                text.length() <= limit
                        && text.chars()
                                .noneMatch(c -> Character.isISOControl(c) && c != '\t' && c != '\n' && c != '\r'),
                "A name or description is plain text of at most " + limit + " characters.");
    }

    static void atMost(long count, int limit, String what) throws RequestException {
        if (count > limit) {
            throw new RequestException(
                    RequestError.LIMIT_EXCEEDED, "The limit of " + limit + " " + what + " is exceeded.");
        }
    }

    static void valid(boolean holds, String rule) throws RequestException {
        if (!holds) {
            throw new RequestException(RequestError.VALIDATION_ERROR, rule);
        }
    }

    private static long bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
