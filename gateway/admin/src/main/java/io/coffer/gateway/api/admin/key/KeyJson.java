package io.coffer.gateway.api.admin.key;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.identity.KeyUse;
import io.coffer.gateway.access.key.KeyFinding;
import io.coffer.gateway.access.key.OwnedKey;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.core.json.JsonReader;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The answers of the admin interface about access keys. */
public final class KeyJson {
    static final String REACH =
            "The key's purpose; custom for any other policy; full for all rights of its owner; operator if these include an operator's role.";

    private KeyJson() {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record CreatedKey(
            String accessKey,
            @Meaning("It is never shown again.") String secretKey,

            @Meaning("Confirms the requested purpose, which releases before 0.4 ignore.") @Nullable
            String purpose,

            @Meaning("Names the buckets of the purpose that do not exist.") @Nullable
            String warning) {
        @Override
        public String toString() {
            return "CreatedKey[" + accessKey + "]";
        }
    }

    public record ListedKey(
            String accessKey,
            String accountId,
            String description,
            boolean enabled,
            String created,

            @Meaning("The name of the user whose key it is; empty for the account's own.")
            String user,

            String name,

            @Meaning("The policy that limits the key.") @Nullable
            JsonNode policy,

            @Meaning("The revision of that policy.") String revision,
            String expires,
            @Meaning("When it last got a new secret.") String rotated,

            @Meaning("Until when the secret before that works.")
            String oldSecretUntil,

            @Meaning("It may lag behind by a minute.") String lastUsed,
            @Meaning("The address of that use.") String lastUsedFrom,

            @Meaning("The service of that use, such as s3, iam or admin.")
            String lastUsedFor,

            @Meaning(REACH) String reach,
            @Meaning("The buckets of its purpose.") List<String> buckets,

            @Meaning("Whether the store is started with it, so that it cannot be limited or rotated.")
            boolean configured,

            @Meaning("After a change, names the buckets of the purpose that do not exist.")
            @JsonInclude(JsonInclude.Include.NON_NULL)
            @Nullable
            String warning) {
        static ListedKey of(OwnedKey owned) {
            return of(owned, null);
        }

        static ListedKey of(OwnedKey owned, @Nullable String warning) {
            AccessKey key = owned.key();
            KeyUse use = owned.lastUse();
            return new ListedKey(
                    key.accessKey(),
                    key.account().value(),
                    key.description(),
                    key.enabled(),
                    Times.text(key.createdMillis()),
                    owned.userName(),
                    key.name(),
                    key.policy().isEmpty() ? null : JsonReader.checkedTree(key.policy()),
                    Revisions.of(key.policy()),
                    Times.textOrNever(key.expiresMillis()),
                    Times.textOrNever(key.rotation().millis()),
                    Times.textOrNever(key.rotation().previousUntilMillis()),
                    Times.textOrNever(owned.lastUsedMillis()),
                    use == null ? "" : use.address(),
                    use == null ? "" : use.service(),
                    owned.reach(),
                    owned.buckets(),
                    owned.isConfigured(),
                    warning);
        }
    }

    public record ReportedKey(
            String accessKey,
            @Meaning("Its name.") String account,
            String user,
            String name,
            List<KeyFinding> findings,
            String secretMade,
            String lastUsed,
            @Meaning(REACH) String reach,
            List<String> buckets) {}
}
