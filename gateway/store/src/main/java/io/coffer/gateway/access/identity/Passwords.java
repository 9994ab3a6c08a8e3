package io.coffer.gateway.access.identity;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.Lineage;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.common.metadata.identity.Password;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.text.SecretText;
import io.coffer.gateway.access.factor.Devices;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.access.share.Turns;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.StoredSecrets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The passwords of users and of accounts' roots. Tries are counted in the cluster before a password is looked at, so many gateways give no more of them. Thread-safe. */
public final class Passwords {
    /** After so many wrong tries in a row there is one in each {@link #PAUSE}. */
    static final int FREE_TRIES = 10;

    static final Duration PAUSE = Duration.ofMinutes(5);

    private static final String NO_PASSWORD = "the user has no password";
    private static final int MIN_LENGTH = 8;
    private static final int MAX_LENGTH = 128;

    private final Entities entities;
    private final RootPasswords roots;
    private final StoredSecrets secrets;
    private final Devices devices;
    private final IdentityAccess access;
    private final InstantSource clock;
    private final SecureRandom random;
    private final Turns hashing;

    Passwords(
            Entities entities,
            RootPasswords roots,
            StoredSecrets secrets,
            Devices devices,
            IdentityAccess access,
            Turns hashing,
            InstantSource clock,
            SecureRandom random) {
        this.hashing = hashing;
        this.entities = entities;
        this.roots = roots;
        this.secrets = secrets;
        this.devices = devices;
        this.access = access;
        this.clock = clock;
        this.random = random;
    }

    /** The hash of a new password, not sealed. PasswordPolicyViolation if it is too short or too long. */
    public String hash(Caller caller, String given) throws RequestException {
        String password = SecretText.strip(given);
        if (password.length() < MIN_LENGTH || password.length() > MAX_LENGTH) {
            throw new RequestException(
                    RequestError.PASSWORD_POLICY_VIOLATION,
                    "A password has " + MIN_LENGTH + " to " + MAX_LENGTH + " characters.");
        }
        try (Turns.Turn _ = hashing.enter(Party.of(caller.account()))) {
            return PasswordHash.of(password, random);
        }
    }

    /** Passes the passwords of all but the cluster's operators, each with the ARN of its owner. */
    public void forEachOfClients(BiConsumer<String, Password> action) throws RequestException {
        String root = secrets.metadata()
                .read(new IdentityQuery.FindAccount("root"))
                .account()
                .id()
                .value();
        secrets.resealer()
                .forEachId(
                        ValueNames.ACCOUNT_ROOT_PASSWORD,
                        id -> roots.find(new AccountId(id))
                                .filter(_ -> !id.equals(root))
                                .ifPresent(password -> action.accept("arn:aws:iam::" + id + ":root", password)));
        entities.forEachUser(user -> {
            Password password = user.password();
            if (password != null && !user.operator().isOfCluster()) {
                action.accept(user.arn(), password);
            }
        });
    }

    private Password stored(Caller caller, String given, boolean resetRequired) throws RequestException {
        return secrets.seal(new Password(hash(caller, given), clock.millis(), resetRequired, 0, 0, 0));
    }

    /** Gives a user a new password, which ends its sessions and lifts the limit on its tries. The time of its last login stays. */
    public User set(Caller caller, User user, String password, boolean resetRequired) throws RequestException {
        EntityLimits.valid(
                user.origin().isEmpty(), "The user logs in at a directory or provider, and has no password here.");
        Password hashed = stored(caller, password, resetRequired);
        return entities.change(
                caller,
                user,
                stored -> stored.password() == null
                        ? stored.withPassword(hashed)
                        : stored.withPassword(hashed.used(stored.password().lastUsedMillis()))
                                .withoutSessions());
    }

    /** Takes a user's password away, which ends its sessions. */
    public User remove(Caller caller, User user) throws RequestException {
        return entities.change(
                caller,
                user,
                stored -> stored.password() == null
                        ? stored
                        : stored.withPassword(null).withoutSessions());
    }

    /** Gives an account's root a new password, which ends the sessions of the old one. */
    public Password setOfRoot(Caller caller, Account account, String password) throws RequestException {
        requireMayChangeRoot(caller, account);
        Password hashed = stored(caller, password, false);
        access.acts().ofRootPassword(caller, account, true);
        roots.change(account.id(), _ -> Optional.of(hashed));
        return secrets.open(hashed);
    }

    public void removeOfRoot(Caller caller, Account account) throws RequestException {
        requireMayChangeRoot(caller, account);
        if (rootHasOne(account.id())) {
            access.acts().ofRootPassword(caller, account, false);
            roots.change(account.id(), _ -> Optional.empty());
        }
    }

    /** The password is worth as much as a key of the account's root, and that of the root account makes a full operator. */
    private void requireMayChangeRoot(Caller caller, Account account) throws RequestException {
        access.requireMayChangeKeys(caller, account.id(), null);
        if (account.root() && caller.operator() != OperatorRole.FULL) {
            throw new RequestException(RequestError.ACCESS_DENIED, "Only a full operator may change this password.");
        }
    }

    public boolean rootHasOne(AccountId account) throws RequestException {
        return roots.find(account).isPresent();
    }

    /** Whether the root's password is still the one with which a session began. A change elsewhere is noticed within a second. */
    public boolean isCurrent(Lineage ofRoot) throws RequestException {
        Predicate<Password> same =
                password -> Lineage.of(ofRoot.account(), secrets.open(password)).equals(ofRoot);
        return roots.recent(ofRoot.account()).filter(same).isPresent()
                || roots.find(ofRoot.account()).filter(same).isPresent();
    }

    /**
     * Checks a password. Every refusal is the same AccessDenied, with the reason for the operator alone, and costs a hash. The protocol decides
     * what a password that {@link Password#resetRequired} is good for.
     *
     * @param sender whose share of the hashing it takes
     * @param claimed null if there is no such user
     * @return the user as it is stored now
     */
    public User verify(Party sender, @Nullable User claimed, String password) throws RequestException {
        return verify(sender, claimed, password, "");
    }

    /** @param code if it is one of the user's recovery codes, the password is looked at even in a pause. The code stays unused */
    public User verify(Party sender, @Nullable User claimed, String password, String code) throws RequestException {
        if (claimed == null) {
            throw refuse(sender, password, "there is no such user");
        }
        if (!claimed.enabled()) {
            throw refuse(sender, password, "the user is disabled");
        }
        Keeper<User> keeper = step -> entities.note(claimed, stored -> {
            if (!stored.enabled()) {
                throw wrong("the user is disabled");
            }
            return stored.withPassword(step.apply(require(stored.password())));
        });
        return verify(
                sender,
                claimed.password(),
                password,
                !devices.isRecoveryCode(claimed.id(), code),
                keeper,
                User::password);
    }

    /** The same for an account's root. */
    public Password verifyOfRoot(Party sender, @Nullable Account claimed, String password, String code)
            throws RequestException {
        if (claimed == null) {
            throw refuse(sender, password, "there is no such account");
        }
        Keeper<Password> keeper =
                step -> roots.change(claimed.id(), stored -> Optional.of(step.apply(require(stored.orElse(null)))))
                        .orElseThrow();
        return secrets.open(verify(
                sender,
                roots.find(claimed.id()).orElse(null),
                password,
                !devices.isRecoveryCode(claimed.id().value(), code),
                keeper,
                stored -> stored));
    }

    /** Seals all hashes that are plain text, or sealed with a former version of the cluster key. The sessions go on. */
    public void sealAll() throws RequestException {
        secrets.resealer()
                .forEachId(
                        ValueNames.ACCOUNT_ROOT_PASSWORD,
                        id -> roots.change(
                                new AccountId(id),
                                stored -> stored.isEmpty() ? stored : Optional.of(secrets.seal(stored.get()))));
        entities.forEachUser(user -> {
            Password known = user.password();
            if (known != null && !secrets.seal(known).equals(known)) {
                entities.note(
                        user,
                        stored -> stored.password() == null
                                ? stored
                                : stored.withPassword(secrets.seal(stored.password())));
            }
        });
    }

    /** Changes the stored password by compare-and-set, and returns the record that holds it. */
    private interface Keeper<T> {
        T note(Step step) throws RequestException;
    }

    private interface Step {
        Password apply(Password stored) throws RequestException;
    }

    private <T> T verify(
            Party sender,
            @Nullable Password known,
            String password,
            boolean pauses,
            Keeper<T> keeper,
            Function<T, @Nullable Password> in)
            throws RequestException {
        if (known == null || (pauses && isPaused(known))) {
            throw refuse(sender, password, known == null ? NO_PASSWORD : paused(known));
        }
        try (Turns.Turn _ = hashing.enter(sender)) {
            T tried = keeper.note(stored -> {
                if (pauses && isPaused(stored)) {
                    throw wrong(paused(stored));
                }
                return stored.tried(clock.millis());
            });
            String hash = secrets.open(require(in.apply(tried))).hash();
            if (SecretText.candidates(password).stream().noneMatch(one -> PasswordHash.matches(hash, one))) {
                throw wrong("the password is wrong");
            }
            return keeper.note(stored -> {
                if (!secrets.open(stored).hash().equals(hash)) {
                    throw wrong("the password was changed meanwhile");
                }
                return stored.used(clock.millis());
            });
        }
    }

    private RequestException refuse(Party sender, String password, String why) throws RequestException {
        try (Turns.Turn _ = hashing.enter(sender)) {
            SecretText.candidates(password).forEach(one -> PasswordHash.of(one, random));
            return wrong(why);
        }
    }

    private boolean isPaused(Password password) {
        return password.tries() >= FREE_TRIES && Math.abs(clock.millis() - password.lastTryMillis()) < PAUSE.toMillis();
    }

    private static String paused(Password password) {
        return "the password was wrong " + password.tries() + " times, and may be tried once in " + PAUSE.toMinutes()
                + " minutes";
    }

    private static Password require(@Nullable Password password) throws RequestException {
        if (password == null) {
            throw wrong(NO_PASSWORD);
        }
        return password;
    }

    private static RequestException wrong(String why) {
        return new RequestException(
                        RequestError.ACCESS_DENIED, "The name or the password is wrong, or there were too many tries.")
                .because(why);
    }
}
