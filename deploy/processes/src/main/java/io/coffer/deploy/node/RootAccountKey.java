package io.coffer.deploy.node;

import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.seal.ClusterKey;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.role.KeyChecks;
import io.coffer.gateway.Gateway;
import io.coffer.gateway.core.error.RequestException;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/** Stores the key pair of the root account that an operator has given to a process. */
final class RootAccountKey {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** The limit of attempts. Roles that start together store the same pair; all but one are refused, and find it at their next attempt. */
    private static final int ATTEMPTS = 3;

    private RootAccountKey() {}

    /** Makes the pair in the environment the root account's key. If the environment has none, the existing keys stay. */
    static void ensure(Gateway gateway, MetadataClient metadata, Map<String, String> environment)
            throws StartException, InterruptedException {
        Optional<RootCredentials> given = RootCredentials.own(environment);
        if (given.isPresent()) {
            ensure(gateway, metadata, given.get());
        }
    }

    /** Whether the root account has a pair that works. */
    static boolean exists(MetadataClient metadata, ClusterKey key) throws StartException, InterruptedException {
        return StartupRetry.until("the root account's key can't be read: no metaserver answers", () -> {
            try {
                return Optional.of(KeyChecks.currentRoot(metadata, key).isPresent());
            } catch (IOException e) {
                return Optional.empty();
            }
        });
    }

    static void ensure(Gateway gateway, MetadataClient metadata, RootCredentials pair)
            throws StartException, InterruptedException {
        AtomicInteger refusals = new AtomicInteger();
        StartupRetry.until("the root account's key can't be stored: no metaserver answers", () -> {
            try {
                Optional<Account> root = metadata
                        .query(GroupId.SYSTEM, new AccountQuery.ListAccounts())
                        .get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                        .accounts()
                        .stream()
                        .filter(Account::root)
                        .findFirst();
                if (root.isEmpty()) {
                    return Optional.empty();
                }
                return Optional.of(gateway.rootPairs().offer(root.get().id(), pair.accessKey(), pair.secretKey()));
            } catch (RefusedException e) {
                if (refusals.incrementAndGet() < ATTEMPTS) {
                    return Optional.empty();
                }
                throw new StartException("the root account's key was refused: " + e.getMessage(), e);
            } catch (ExecutionException | TimeoutException | RequestException e) {
                return Optional.empty();
            }
        });
    }
}
