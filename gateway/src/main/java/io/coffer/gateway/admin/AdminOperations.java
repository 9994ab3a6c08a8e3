package io.coffer.gateway.admin;

import io.coffer.common.backup.BackupException;
import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.BucketsReply;
import io.coffer.common.metadata.bucket.GetUsage;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.UsageReply;
import io.coffer.gateway.client.MetadataService;
import io.coffer.gateway.client.Protections;
import io.coffer.gateway.error.RequestError;
import io.coffer.gateway.error.RequestException;
import io.coffer.gateway.object.BucketLifecycle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Accounts, keys, buckets and usage in the admin interface, one method for each line of its table. Thread-safe. */
final class AdminOperations {
    /** What fits on one line of a listing, needs no quoting in a shell, and can't be taken for an account's id. */
    private static final Pattern ACCOUNT_NAME = Pattern.compile("(?![0-9]{12}$)[A-Za-z0-9_][A-Za-z0-9_.@+-]{0,63}");

    private static final Pattern EMAIL = Pattern.compile("[^\\s@]{1,64}@[^\\s@]{1,189}");
    private static final int MAX_DESCRIPTION = 200;

    /** As many as people read in one line. */
    private static final int MAX_NAMED_BUCKETS = 10;

    private final MetadataService metadata;
    private final AccountKeys accounts;
    private final BucketLifecycle buckets;
    private final Protections protections;

    AdminOperations(AdminService.Parts parts) {
        this.metadata = parts.metadata();
        this.accounts = parts.accounts();
        this.protections = parts.protections();
        this.buckets = new BucketLifecycle(parts.metadata());
    }

    /** An answer: a document, or null for none. */
    @FunctionalInterface
    interface Operation {
        @Nullable
        Object run(AdminRequest request) throws BackupException, AdminException, RefusedException, RequestException;
    }

    // Accounts

    Object createAccount(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String name = request.required("name");
        String email = request.optional("email");
        if (!ACCOUNT_NAME.matcher(name).matches()) {
            throw AdminException.invalid(
                    "an account's name has 1 to 64 letters, digits and _.@+-, and isn't twelve digits");
        }
        if (!email.isEmpty() && !EMAIL.matcher(email).matches()) {
            throw AdminException.invalid("'" + email + "' is not an e-mail address");
        }
        return AdminJson.CreatedAccount.of(accounts.createAccount(name, email));
    }

    Object listAccounts(AdminRequest request) throws RefusedException, RequestException {
        return AdminJson.Page.all(accounts.accounts().stream()
                .sorted(Comparator.comparing(Account::name))
                .map(AdminJson.ListedAccount::of)
                .toList());
    }

    @Nullable
    Object enableAccount(AdminRequest request) throws AdminException, RefusedException, RequestException {
        accounts.setAccountEnabled(account(request.path().get(1)).id(), true);
        return null;
    }

    @Nullable
    Object disableAccount(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Account account = account(request.path().get(1));
        refuseRoot(account, "disabled");
        accounts.setAccountEnabled(account.id(), false);
        return null;
    }

    @Nullable
    Object deleteAccount(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Account account = account(request.path().get(1));
        refuseRoot(account, "deleted");
        try {
            accounts.deleteAccount(account.id());
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.ACCOUNT_NOT_EMPTY) {
                throw ownsBuckets(account);
            }
            throw e;
        }
        return null;
    }

    /** Names the buckets that stand in the way. */
    private AdminException ownsBuckets(Account account) throws RefusedException, RequestException {
        BucketsReply owned = metadata.ask(new BucketQuery.ListBuckets(account.id(), "", "", "", MAX_NAMED_BUCKETS));
        String names = owned.buckets().stream().map(Bucket::name).collect(Collectors.joining(", "));
        return AdminException.ownsBuckets(owned.truncated() ? names + " and more" : names);
    }

    /** An account by its id or name. */
    Account account(String named) throws AdminException, RefusedException, RequestException {
        for (Account account : accounts.accounts()) {
            if (account.id().value().equals(named) || account.name().equals(named)) {
                return account;
            }
        }
        throw AdminException.noSuchAccount(named);
    }

    private static void refuseRoot(Account account, String what) throws AdminException {
        if (account.root()) {
            throw new AdminException(409, "RootAccount", "the root account can't be " + what);
        }
    }

    // Keys

    Object createKey(AdminRequest request) throws AdminException, RefusedException, RequestException {
        AccountId account = account(request.required("account")).id();
        String description = request.optional("description");
        if (description.length() > MAX_DESCRIPTION) {
            throw AdminException.invalid("a description has at most " + MAX_DESCRIPTION + " characters");
        }
        return AdminJson.CreatedKey.of(accounts.createKey(account, description));
    }

    Object listKeys(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String named = request.parameter("account");
        AccountId account = named.isEmpty() ? null : account(named).id();
        return AdminJson.Page.all(accounts.keys(account).stream()
                .sorted(Comparator.comparing(AccessKey::accessKey))
                .map(AdminJson.ListedKey::of)
                .toList());
    }

    @Nullable
    Object enableKey(AdminRequest request) throws AdminException, RefusedException, RequestException {
        accounts.setKeyEnabled(existingKey(request), true);
        return null;
    }

    @Nullable
    Object disableKey(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String accessKey = existingKey(request);
        refuseOwn(accessKey, request, "disabled");
        accounts.setKeyEnabled(accessKey, false);
        return null;
    }

    @Nullable
    Object deleteKey(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String accessKey = existingKey(request);
        refuseOwn(accessKey, request, "deleted");
        accounts.deleteKey(accessKey);
        return null;
    }

    private String existingKey(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String accessKey = request.path().get(1);
        try {
            return metadata.ask(new AccountQuery.GetAccessKey(accessKey)).key().accessKey();
        } catch (RefusedException e) {
            throw e.refusal() == Refusal.NO_SUCH_ACCESS_KEY
                    ? AdminException.noSuchKey(accessKey)
                    : AdminException.of(e);
        }
    }

    private static void refuseOwn(String accessKey, AdminRequest request, String what) throws AdminException {
        if (accessKey.equals(request.who().accessKey())) {
            throw new AdminException(409, "KeyInUse", "the key that signs this request can't be " + what + " by it");
        }
    }

    // Buckets and usage

    Object listBuckets(AdminRequest request) throws AdminException, RefusedException, RequestException {
        BucketsReply page = buckets(request);
        Map<AccountId, String> names = accountNames();
        return new AdminJson.Page<>(
                page.buckets().stream()
                        .map(bucket -> AdminJson.ListedBucket.of(bucket, names, protections.nameOf(bucket)))
                        .toList(),
                next(page));
    }

    Map<AccountId, String> accountNames() throws RefusedException, RequestException {
        return accounts.accounts().stream().collect(Collectors.toMap(Account::id, Account::name));
    }

    /** Nothing when the bucket is gone; the purge when there was something in it that is being deleted. */
    @Nullable
    Object deleteBucket(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Bucket bucket = metadata.bucket(request.path().get(1));
        boolean force = switch (request.parameter("force")) {
            case "", "false" -> false;
            case "true" -> true;
            default -> throw AdminException.invalid("'force' must be true or false");
        };
        try {
            buckets.delete(bucket);
            return null;
        } catch (RequestException e) {
            if (e.error() != RequestError.BUCKET_NOT_EMPTY) {
                throw e;
            }
            if (!force) {
                throw new AdminException(
                        409,
                        e.error().code(),
                        "the bucket isn't empty: it takes --force (force=true) to delete what is in it");
            }
        }
        buckets.purge(bucket);
        return metadata.ask(new BucketQuery.ListPurges()).purges().stream()
                .filter(purge -> purge.bucket().id().equals(bucket.id()))
                .findFirst()
                .map(AdminJson.ListedPurge::of)
                .orElse(null);
    }

    Object purges(AdminRequest request) throws RefusedException, RequestException {
        return AdminJson.Page.all(metadata.ask(new BucketQuery.ListPurges()).purges().stream()
                .map(AdminJson.ListedPurge::of)
                .toList());
    }

    Object usage(AdminRequest request) throws AdminException, RefusedException, RequestException {
        BucketsReply page = buckets(request);
        Map<AccountId, String> names = accountNames();
        List<AdminJson.BucketUsage> items = new ArrayList<>();
        for (Bucket bucket : page.buckets()) {
            if (bucket.state() == Bucket.State.ACTIVE) {
                items.add(AdminJson.BucketUsage.of(bucket, names, protections.nameOf(bucket), usage(bucket)));
            }
        }
        return new AdminJson.Page<>(items, next(page));
    }

    private List<UsageReply> usage(Bucket bucket) throws RefusedException, RequestException {
        List<UsageReply> partitions = new ArrayList<>();
        for (Partition partition : bucket.partitions()) {
            try {
                partitions.add(metadata.ask(partition.group(), new GetUsage(MetadataService.ref(bucket, partition))));
            } catch (RefusedException e) {
                // A partition that was split, moved or closed since the page was read; its successors are counted next
                // time.
                if (e.refusal() != Refusal.WRONG_PARTITION) {
                    throw e;
                }
            }
        }
        return partitions;
    }

    private BucketsReply buckets(AdminRequest request) throws AdminException, RefusedException, RequestException {
        return metadata.ask(new BucketQuery.ListBuckets(
                null, request.parameter("prefix"), request.parameter("after"), "", request.limit()));
    }

    private static @Nullable String next(BucketsReply page) {
        return page.truncated() ? page.buckets().getLast().name() : null;
    }
}
