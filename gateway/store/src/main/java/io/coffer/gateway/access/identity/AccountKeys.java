package io.coffer.gateway.access.identity;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.text.SecretText;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.auth.SecretSealer;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes accounts and access keys. Secrets are sealed here and leave once, to whoever made the key. Thread-safe. */
public final class AccountKeys {
    private static final int ACCOUNT_ID_DIGITS = 12;
    private static final int CANONICAL_ID_BYTES = 32;

    /** Ids are random; more collisions than this in a row are something else. */
    private static final int MAX_ATTEMPTS = 5;

    private final MetadataService metadata;
    private final SecretSealer sealer;
    private final RandomTexts texts;

    public AccountKeys(MetadataService metadata, SecretSealer sealer, SecureRandom random) {
        this.metadata = metadata;
        this.sealer = sealer;
        this.texts = new RandomTexts(random);
    }

    /** A new key; the only time its secret is seen. */
    public record NewKey(String accessKey, String secretKey) {
        @Override
        public String toString() {
            return "NewKey[" + accessKey + "]";
        }
    }

    /** @param account whose, or null for all */
    public List<AccessKey> keys(@Nullable AccountId account) throws RefusedException, RequestException {
        return metadata.query(new AccountQuery.ListAccessKeys(account)).keys();
    }

    /**
     * Refuses with ACCOUNT_EXISTS when the name is taken.
     *
     * @param tenant empty for none
     */
    public Account createAccount(String name, String email, String tenant) throws RefusedException, RequestException {
        for (int attempt = 1; ; attempt++) {
            AccountId id = new AccountId(texts.text("0123456789", ACCOUNT_ID_DIGITS));
            byte[] canonical = new byte[CANONICAL_ID_BYTES];
            texts.random().nextBytes(canonical);
            try {
                return metadata.submit(new AccountCommand.CreateAccount(
                                id, HexFormat.of().formatHex(canonical), name, email, false, tenant))
                        .account();
            } catch (RefusedException e) {
                boolean idTaken =
                        e.refusal() == Refusal.ACCOUNT_EXISTS && !e.detail().equals("name");
                if (!idTaken || attempt == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    public NewKey createKey(AccountId account, String description) throws RefusedException, RequestException {
        for (int attempt = 1; ; attempt++) {
            NewKey key = new NewKey(texts.accessKey(), texts.secret());
            try {
                createKey(account, key, description);
                return key;
            } catch (RefusedException e) {
                if (e.refusal() != Refusal.ACCESS_KEY_EXISTS || attempt == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private void createKey(AccountId account, NewKey key, String description)
            throws RefusedException, RequestException {
        metadata.submit(new AccountCommand.CreateAccessKey(
                key.accessKey(), account, sealer.seal(key.accessKey(), Secret.of(key.secretKey())), description));
    }

    /**
     * Makes this the root account's own key, as an operator gives it at the start, and takes back the one given before. Keys that
     * were made for the account otherwise stay. A secret that is already stored with its white space stays too, because clients sign with it. Idempotent.
     *
     * @throws RefusedException ACCESS_KEY_EXISTS if it is another account's or a user's; then nothing is changed
     */
    public void ensureRootKey(AccountId root, String accessKey, String secretKey)
            throws RefusedException, RequestException {
        requireNobodyElses(root, accessKey);
        boolean there = false;
        for (AccessKey key : keys(root)) {
            if (key.accessKey().equals(accessKey)
                    && key.enabled()
                    && !key.isLimited()
                    && SecretText.candidates(secretKey).stream().anyMatch(one -> opensTo(key, one))) {
                there = true;
            } else if (key.accessKey().equals(accessKey) || key.isRootKey()) {
                metadata.submit(new AccountCommand.DeleteAccessKey(key.accessKey()));
            }
        }
        if (!there) {
            createKey(
                    root, new NewKey(accessKey, SecretText.candidates(secretKey).getFirst()), AccessKey.ROOT_KEY);
        }
    }

    /** Whether this pair is the key of a metaserver's host. An operator may have disabled or limited it. */
    public boolean isHostKey(NodeId metaserver, NewKey pair) throws RefusedException, RequestException {
        return metadata.query(new IdentityQuery.GetKey(pair.accessKey())).keys().stream()
                .anyMatch(key ->
                        key.description().equals(AccessKey.hostKeyOf(metaserver)) && opensTo(key, pair.secretKey()));
    }

    /** Makes this pair the key of a metaserver's host, in place of any former one. */
    public void replaceHostKey(NodeId metaserver, NewKey pair) throws RefusedException, RequestException {
        AccountId root = metadata.query(new AccountQuery.ListAccounts()).accounts().stream()
                .filter(Account::root)
                .findFirst()
                .orElseThrow(() -> new RefusedException(Refusal.NO_SUCH_ACCOUNT, "there is no root account yet"))
                .id();
        String description = AccessKey.hostKeyOf(metaserver);
        for (AccessKey key : keys(root)) {
            if (key.isHostKey() && key.description().equals(description)) {
                deleteKey(key.accessKey());
            }
        }
        createKey(root, pair, description);
    }

    /** Users choose the ids of their keys, so one of them may have taken this one. */
    private void requireNobodyElses(AccountId root, String accessKey) throws RefusedException, RequestException {
        AccessKey key = metadata.queryIfPresent(new AccountQuery.GetAccessKey(accessKey), Refusal.NO_SUCH_ACCESS_KEY)
                .map(found -> found.key())
                .orElse(null);
        if (key != null && (!key.account().equals(root) || !key.user().isEmpty())) {
            throw new RefusedException(
                    Refusal.ACCESS_KEY_EXISTS, "a user or another account has a key with this id: choose another one");
        }
    }

    private boolean opensTo(AccessKey key, String secretKey) {
        try {
            return sealer.open(key.accessKey(), key.sealedSecret()).equals(Secret.of(secretKey));
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    public void setAccountEnabled(AccountId account, boolean enabled) throws RefusedException, RequestException {
        metadata.submit(new AccountCommand.SetAccountEnabled(account, enabled));
    }

    public void deleteAccount(AccountId account) throws RefusedException, RequestException {
        metadata.submit(new AccountCommand.DeleteAccount(account));
    }

    public void deleteKey(String accessKey) throws RefusedException, RequestException {
        metadata.submit(new AccountCommand.DeleteAccessKey(accessKey));
    }
}
