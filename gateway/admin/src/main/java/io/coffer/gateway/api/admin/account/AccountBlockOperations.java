package io.coffer.gateway.api.admin.account;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.bucket.PublicAccessBlock;
import io.coffer.gateway.access.auth.AccountBlocks;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Scope;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.xml.PublicAccessBlockConfiguration;
import io.coffer.gateway.store.metadata.AccountDocuments;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The public-access blocks of accounts. An operator's block is also recorded apart, and only an operator can remove its
 * flags. Thread-safe.
 */
final class AccountBlockOperations {
    private static final PublicAccessBlock NOTHING = new PublicAccessBlock(false, false, false, false);

    private final AdminScopeCheck reach;
    private final AccountBlocks blocks;
    private final AccountDocuments ofOperators;

    AccountBlockOperations(AdminScopeCheck reach, AdminDependencies dependencies) {
        this.reach = reach;
        this.blocks = new AccountBlocks(dependencies.metadata(), dependencies.clock());
        this.ofOperators = new AccountDocuments(dependencies.metadata(), ValueNames.ACCOUNT_OPERATOR_BLOCK);
    }

    AccountJson.AccountBlock get(AdminRequest request) throws AdminException, RefusedException, RequestException {
        PublicAccessBlock block = blocks.get(reach.account(request).id());
        return AccountJson.AccountBlock.of(block == null ? NOTHING : block, AccountBlocks.revisionOf(block));
    }

    /** Flags that the request omits are off. */
    void put(AdminRequest request) throws AdminException, RefusedException, RequestException {
        set(
                request,
                new PublicAccessBlock(
                        request.flag("blockPublicAcls"),
                        request.flag("ignorePublicAcls"),
                        request.flag("blockPublicPolicy"),
                        request.flag("restrictPublicBuckets")));
    }

    void delete(AdminRequest request) throws AdminException, RefusedException, RequestException {
        set(request, null);
    }

    private void set(AdminRequest request, @Nullable PublicAccessBlock wanted)
            throws AdminException, RefusedException, RequestException {
        AccountId account = reach.account(request).id();
        ExpectedRevision expected = request.expectedRevision();
        PublicAccessBlock flags = wanted == null ? NOTHING : wanted;
        if (request.scope() == Scope.CLUSTER) {
            if (expected.isGiven()) {
                // A refusal must leave the record as it is. The owner could still remove flags until it is written.
                blocks.set(account, wanted, expected);
            }
            ofOperators.set(account, wanted == null ? null : new PublicAccessBlockConfiguration(wanted).toXml());
            if (!expected.isGiven()
                    || !Objects.requireNonNullElse(blocks.get(account), NOTHING).includes(flags)) {
                blocks.set(account, wanted, ExpectedRevision.ANY);
            }
            return;
        }
        if (flags.includes(ofOperators(account))) {
            blocks.set(account, wanted, expected);
            PublicAccessBlock demanded = ofOperators(account);
            if (flags.includes(demanded)) {
                return;
            }
            // An operator has set a block between the two checks.
            blocks.set(account, demanded, ExpectedRevision.ANY);
        }
        throw AdminException.denied("an operator has set this block, and only an operator can remove its flags");
    }

    private PublicAccessBlock ofOperators(AccountId account) throws RequestException {
        ByteBuffer stored = ofOperators.find(account);
        return stored == null
                ? NOTHING
                : PublicAccessBlockConfiguration.parse(stored).block();
    }
}
