package io.coffer.gateway.access.identity;

import io.coffer.common.metadata.identity.Password;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.access.share.Turns;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/** The passwords of users. Tries are counted in the cluster before a password is looked at, so many gateways give no more of them. Thread-safe. */
public final class Passwords {
    /** After so many wrong tries in a row there is one in each {@link #PAUSE}. */
    static final int FREE_TRIES = 10;

    static final Duration PAUSE = Duration.ofMinutes(5);

    private static final int MIN_LENGTH = 8;
    private static final int MAX_LENGTH = 128;

    private final Entities entities;
    private final InstantSource clock;
    private final SecureRandom random;
    private final Turns hashing;

    Passwords(Entities entities, Turns hashing, InstantSource clock, SecureRandom random) {
        this.hashing = hashing;
        this.entities = entities;
        this.clock = clock;
        this.random = random;
    }

    /** A password that a change can give to a user. PasswordPolicyViolation if it is too short or too long. */
    public Password hash(Caller caller, String password, boolean resetRequired) throws RequestException {
        if (password.length() < MIN_LENGTH || password.length() > MAX_LENGTH) {
            throw new RequestException(
                    RequestError.PASSWORD_POLICY_VIOLATION,
                    "A password has " + MIN_LENGTH + " to " + MAX_LENGTH + " characters.");
        }
        try (Turns.Turn _ = hashing.enter(Party.of(caller.account()))) {
            return new Password(PasswordHash.of(password, random), clock.millis(), resetRequired, 0, 0, 0);
        }
    }

    /** Gives a user a new password, which ends its sessions and lifts the limit on its tries. */
    public User set(Caller caller, User user, String password, boolean resetRequired) throws RequestException {
        EntityLimits.valid(
                user.origin().isEmpty(), "The user logs in at a directory or provider, and has no password here.");
        Password hashed = hash(caller, password, resetRequired);
        return entities.change(
                caller,
                user,
                stored -> stored.password() == null
                        ? stored.withPassword(hashed)
                        : stored.withPassword(hashed).withoutSessions());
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

    /**
     * Checks a password. Every refusal is the same AccessDenied, with the reason for the operator alone, and costs a hash. The protocol decides
     * what a password that {@link Password#resetRequired} is good for.
     *
     * @param sender whose share of the hashing it takes
     * @param claimed null if there is no such user
     * @return the user as it is stored now
     */
    public User verify(Party sender, @Nullable User claimed, String password) throws RequestException {
        try (Turns.Turn _ = hashing.enter(sender)) {
            String barred = claimed == null ? "there is no such user" : barred(claimed);
            if (claimed == null || barred != null) {
                PasswordHash.of(password, random);
                throw wrong(String.valueOf(barred));
            }
            String hash = password(entities.note(
                            claimed,
                            stored -> stored.withPassword(triable(stored).tried(clock.millis()))))
                    .hash();
            if (!PasswordHash.matches(hash, password)) {
                throw wrong("the password is wrong");
            }
            return entities.note(claimed, stored -> {
                if (!password(stored).hash().equals(hash)) {
                    throw wrong("the password was changed meanwhile");
                }
                return stored.withPassword(password(stored).used(clock.millis()));
            });
        }
    }

    private Password triable(User user) throws RequestException {
        String barred = barred(user);
        if (barred != null) {
            throw wrong(barred);
        }
        return password(user);
    }

    private @Nullable String barred(User user) {
        Password password = user.password();
        if (password == null) {
            return "the user has no password";
        }
        if (!user.enabled()) {
            return "the user is disabled";
        }
        boolean paused = password.tries() >= FREE_TRIES
                && Math.abs(clock.millis() - password.lastTryMillis()) < PAUSE.toMillis();
        return paused
                ? "the password was wrong " + password.tries() + " times, and may be tried once in " + PAUSE.toMinutes()
                        + " minutes"
                : null;
    }

    private static Password password(User user) throws RequestException {
        Password password = user.password();
        if (password == null) {
            throw wrong("the user has no password");
        }
        return password;
    }

    private static RequestException wrong(String why) {
        return new RequestException(
                        RequestError.ACCESS_DENIED, "The name or the password is wrong, or there were too many tries.")
                .because(why);
    }
}
