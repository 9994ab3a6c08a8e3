package io.coffer.metaserver.state.account;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.identity.KeyUse;
import io.coffer.common.metadata.identity.Tenant;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Table;
import io.coffer.proto.metadata.IdentityMessages;
import io.coffer.proto.metadata.RowMessages;
import io.coffer.proto.metadata.ValueMessages;
import java.util.Locale;

/** The tables and row keys of accounts and access keys. Tables that share a column family begin with different letters. See {@code docs/internals/formats/metadata-rows.md}. */
public final class AccountRows {
    private static final Table.Codec<AccountId> ACCOUNT_ID = new Table.Codec<>() {
        @Override
        public byte[] encode(AccountId value) {
            return Keys.utf8(value.value());
        }

        @Override
        public AccountId decode(byte[] bytes) {
            return new AccountId(ScalarRows.TEXT.decode(bytes));
        }
    };

    public static final Table<StoredAccount> ACCOUNTS = Table.ofMessages(
            Family.ACCOUNTS, RowMessages.AccountRow.parser(), StoredAccount::toRow, StoredAccount::fromRow);

    /** By name, by canonical id, by tenant, and by e-mail address. */
    public static final Table<AccountId> ACCOUNT_INDEX = new Table<>(Family.ACCOUNTS, ACCOUNT_ID);

    public static final Table<AccessKey> ACCESS_KEYS = Table.ofMessages(
            Family.ACCESS_KEYS, ValueMessages.AccessKey.parser(), AccessKey::toMessage, AccessKey::fromMessage);

    /** By account, and by user: the access key. */
    public static final Table<String> ACCESS_KEY_INDEX = new Table<>(Family.ACCESS_KEYS, ScalarRows.TEXT);

    public static final Table<KeyUse> KEY_USES =
            Table.ofRecords(Family.ACCESS_KEYS, KeyUse.class, IdentityMessages.KeyUse.getDefaultInstance());

    public static final Table<Tenant> TENANTS =
            Table.ofMessages(Family.ACCOUNTS, IdentityMessages.Tenant.parser(), Tenant::toMessage, Tenant::fromMessage);

    private AccountRows() {}

    public static byte[] account(AccountId account) {
        return Keys.utf8("a" + account.value());
    }

    public static byte[] accountByName(String name) {
        return Keys.utf8("n" + name);
    }

    public static byte[] accountByCanonicalId(String canonicalId) {
        return Keys.utf8("c" + canonicalId);
    }

    /**
     * An index row; with an empty name, before all those of the address. Characters outside printable ASCII all become one, because their letter case
     * depends on the JDK. The reader therefore compares the addresses again.
     */
    public static byte[] accountByEmail(String tenant, String email, String name) {
        return Keys.utf8("E" + tenant + "/" + email.replaceAll("[^!-~]", "?").toLowerCase(Locale.ROOT) + " " + name);
    }

    static byte[] bucketsOfTenant(String tenant) {
        return Keys.utf8("B" + tenant);
    }

    public static byte[] accessKey(String accessKey) {
        return Keys.utf8("k" + accessKey);
    }

    /** An index row; with an empty access key, before all those of the account. */
    public static byte[] accessKeyOf(AccountId account, String accessKey) {
        return Keys.utf8("o" + account.value() + accessKey);
    }

    /** An index row of a user's key, or with an empty user of the account's own. */
    public static byte[] accessKeyOf(AccountId account, String user, String accessKey) {
        return user.isEmpty()
                ? accessKeyOf(account, accessKey)
                : Keys.utf8("u" + account.value() + user + "/" + accessKey);
    }

    /** Before the index rows of the keys of all users of an account. */
    public static byte[] accessKeysOfUsers(AccountId account) {
        return Keys.utf8("u" + account.value());
    }

    public static byte[] keyUse(String accessKey) {
        return Keys.utf8("s" + accessKey);
    }

    public static byte[] tenant(String name) {
        return Keys.utf8("t" + name);
    }

    /** An index row; with an empty name, before all those of the tenant. */
    public static byte[] accountOfTenant(String tenant, String name) {
        return Keys.utf8("u" + tenant + "/" + name);
    }

    /** The key prefix of the rows that index an account's entities by name. */
    public static String entityNames(AccountId account) {
        return "m" + account.value();
    }
}
