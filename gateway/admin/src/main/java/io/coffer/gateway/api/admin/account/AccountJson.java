package io.coffer.gateway.api.admin.account;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.bucket.PublicAccessBlock;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Times;
import org.jspecify.annotations.Nullable;

/** The answers of the admin interface about accounts. */
public final class AccountJson {
    private AccountJson() {}

    record AccountBlock(
            boolean blockPublicAcls,
            boolean ignorePublicAcls,
            boolean blockPublicPolicy,
            boolean restrictPublicBuckets,
            @Meaning(Meaning.REVISION) String revision) {
        static AccountBlock of(PublicAccessBlock block, String revision) {
            return new AccountBlock(
                    block.blockPublicAcls(),
                    block.ignorePublicAcls(),
                    block.blockPublicPolicy(),
                    block.restrictPublicBuckets(),
                    revision);
        }
    }

    record CreatedAccount(String accountId, String canonicalId, String name, String email) {
        static CreatedAccount of(Account account) {
            return new CreatedAccount(account.id().value(), account.canonicalId(), account.name(), account.email());
        }
    }

    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ListedAccount(
            String accountId,
            String canonicalId,
            String name,
            String email,
            boolean root,
            boolean enabled,
            String created,
            @Meaning("Empty for none.") String tenant,
            @Meaning(Holdings.STORED) @Nullable Long storedBytes,
            @Meaning(Holdings.QUOTA) @Nullable Long quotaBytes,
            @Meaning(Holdings.STATE) @Nullable String quotaState) {
        static ListedAccount of(Account account, Holdings.Holding held) {
            return new ListedAccount(
                    account.id().value(),
                    account.canonicalId(),
                    account.name(),
                    account.email(),
                    account.root(),
                    account.enabled(),
                    Times.text(account.createdMillis()),
                    account.tenant(),
                    held.storedBytes(),
                    held.quotaBytes(),
                    held.quotaState());
        }
    }
}
