package io.coffer.gateway.access.identity;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.JoinToken;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.gateway.access.auth.SecretSealer;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Pages;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Ends every credential that can administer the cluster, for the step {@link RenewalStep#CREDENTIALS}. Operators lose their passwords too, because an
 * intruder may have set or guessed them. Their SSH keys open only SFTP, and their devices nothing by themselves, so both stay. Thread-safe; blocks.
 */
public final class CredentialRenewal {
    /** No gateway believes a cached key, session or password for so long. */
    private static final Duration CACHE_LIFE = Duration.ofSeconds(2);

    private static final int MAX_ROUNDS = 10;

    private final MetadataService metadata;
    private final Identities identities;
    private final SecretSealer sealer;
    private final AccountKeys accounts;
    private final RootPairs pairs;
    private final RootPasswords roots;
    private final Pause pause;
    private final Sequel sequel;

    /** Lets time pass. */
    @FunctionalInterface
    public interface Pause {
        void take(Duration time) throws InterruptedException;
    }

    /** Runs when the intruder has lost his access. */
    @FunctionalInterface
    public interface Sequel {
        void run() throws RequestException;
    }

    public CredentialRenewal(
            MetadataService metadata,
            Identities identities,
            SecretSealer sealer,
            InstantSource clock,
            Pause pause,
            Sequel sequel) {
        this.metadata = metadata;
        this.identities = identities;
        this.sealer = sealer;
        this.accounts = new AccountKeys(metadata, sealer, new SecureRandom());
        this.pairs = new RootPairs(metadata, sealer);
        this.roots = new RootPasswords(metadata, clock);
        this.pause = pause;
        this.sequel = sequel;
    }

    /** Makes a pair the root key, and returns when no gateway accepts any former credential of an operator. Idempotent. */
    public void run(String accessKey, String secretKey) throws IOException, InterruptedException {
        try {
            Sweep sweep = new Sweep(
                    metadata.query(new IdentityQuery.FindAccount("root")).account(),
                    new AccountKeys.NewKey(accessKey, secretKey));
            sweep.run(true);
            for (int round = 0; round < MAX_ROUNDS; round++) {
                pause.take(CACHE_LIFE);
                if (!sweep.run(false)) {
                    sequel.run();
                    return;
                }
            }
            throw new IOException("somebody keeps making credentials of operators; the audit log names the sender");
        } catch (RefusedException | RequestException e) {
            throw new IOException("the credentials of operators cannot be replaced now: " + e.getMessage(), e);
        }
    }

    /** Searches for credentials, and ends them. */
    private final class Sweep {
        private final Account root;
        private final AccountKeys.NewKey pair;
        private final Set<String> signedOut = new HashSet<>();
        private boolean found;

        Sweep(Account root, AccountKeys.NewKey pair) {
            this.root = root;
            this.pair = pair;
        }

        /**
         * Returns whether it has ended any credential.
         *
         * @param first whether the keys of hosts are still the former ones. Hosts make new ones at once
         */
        boolean run(boolean first) throws RefusedException, RequestException {
            found = false;
            replaceRootKey();
            // An intruder who could write the metadata may have made further accounts that count as the root.
            for (Account account :
                    metadata.query(new AccountQuery.ListAccounts()).accounts()) {
                if (account.root()) {
                    end(account, first);
                }
            }
            for (JoinToken token : metadata.query(new ClusterQuery.ListTokens()).tokens()) {
                found = true;
                metadata.submit(new ClusterCommand.DeleteToken(token.id()));
            }
            identities.safeguards().approvals().vetoAll("the renewal of the secrets");
            identities.credentials().refresh();
            return found;
        }

        private void end(Account account, boolean first) throws RefusedException, RequestException {
            for (AccessKey key : keysOf(account.id(), "")) {
                boolean isNewHostKey =
                        !first && key.isHostKey() && key.rotation().millis() == 0;
                if (!key.accessKey().equals(pair.accessKey()) && !isNewHostKey) {
                    deleteUnlessLimited(key);
                }
            }
            if (roots.find(account.id()).isPresent()) {
                found = true;
                roots.change(account.id(), _ -> Optional.empty());
            }
            for (User operator : identities.entities().operators(account.id())) {
                if (operator.operator().isOfCluster()) {
                    end(operator);
                }
            }
        }

        private void replaceRootKey() throws RefusedException, RequestException {
            List<String> secrets = new ArrayList<>();
            for (AccessKey key : keysOf(root.id(), "")) {
                if (key.isRootKey()) {
                    String secret = secretOf(key);
                    secrets.add(secret);
                    found |= !secret.equals(pair.secretKey());
                }
            }
            pairs.endAllBut(pair.secretKey(), secrets);
            accounts.ensureRootKey(root.id(), pair.accessKey(), pair.secretKey());
        }

        private void end(User operator) throws RefusedException, RequestException {
            if (signedOut.add(operator.id()) || operator.password() != null) {
                found = true;
                identities
                        .entities()
                        .change(
                                Caller.GATEWAY,
                                operator,
                                user -> user.withPassword(null).withoutSessions());
            }
            for (AccessKey key : keysOf(operator.account(), operator.id())) {
                deleteUnlessLimited(key);
            }
        }

        /** A limited key has no role, and cannot make a key that has one. That of a host or a pairing must go even so, to be made again. */
        private void deleteUnlessLimited(AccessKey key) throws RefusedException, RequestException {
            if (key.isLimited() && !key.isHostKey() && !key.isPairKey()) {
                return;
            }
            found = true;
            try {
                accounts.deleteKey(key.accessKey());
            } catch (RefusedException e) {
                if (e.refusal() != Refusal.NO_SUCH_ACCESS_KEY) {
                    throw e;
                }
            }
        }

        private List<AccessKey> keysOf(AccountId account, String user) throws RequestException {
            return Pages.all(after -> identities.keys().list(account, user, after, IdentityQuery.MAX_PAGE)).stream()
                    .map(AccessKeys.Listed::key)
                    .toList();
        }
    }

    /** Empty if it does not open. */
    private String secretOf(AccessKey key) {
        try {
            return sealer.open(key.accessKey(), key.sealedSecret()).reveal();
        } catch (GeneralSecurityException e) {
            return "";
        }
    }
}
