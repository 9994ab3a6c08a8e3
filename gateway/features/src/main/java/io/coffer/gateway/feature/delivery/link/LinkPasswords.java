package io.coffer.gateway.feature.delivery.link;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.text.SecretText;
import io.coffer.gateway.access.identity.PasswordHash;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.access.share.Turns;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.text.Normalizer;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Checks the passwords of links, which come from a form or by HTTP's Basic authentication, and limits the wrong tries at this gateway.
 * The slow hash is computed until the right password has been seen once; from then on a fast digest of it in memory decides. Thread-safe.
 */
final class LinkPasswords {
    static final int TRIES_PER_ADDRESS = 10;

    /** Beyond this, only addresses that have given the right password before are heard. */
    static final int TRIES_PER_LINK = 100;

    static final Duration WINDOW = Duration.ofMinutes(5);

    private static final String BASIC = "Basic ";
    private static final int MAX_LINKS = 4096;
    private static final int MAX_TRUSTED_ADDRESSES = 64;
    private static final int MAX_WAITING = 64;

    /** A hash takes 19 MiB and a core, so there is one at a time. */
    private final Turns hashing =
            new Turns("passwords of links", new Turns.Limits(1, 1, MAX_WAITING, Duration.ofSeconds(10)));

    /** By the links' tokens, in strict order of use, so that a guesser cannot get a new count evicted. Guarded by this. */
    private final LinkedHashMap<String, Tries> links = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * The password attempts on one link. Guarded by its lock, so that concurrent attempts are counted one after the
     * other.
     */
    private static final class Tries {
        final ReentrantLock lock = new ReentrantLock();
        final Map<String, Integer> wrongByAddress = new HashMap<>();
        final LinkedHashSet<String> trusted = new LinkedHashSet<>();
        long windowMillis;
        int wrong;
        byte @Nullable [] rightDigest;
    }

    /** PasswordRequired unless the visitor gives the link's password; TooManyTries without looking at it. */
    void require(ListedLink link, @Nullable String password, LinkCheck.Visitor visitor) throws RequestException {
        if (password == null) {
            throw required(link, "This link needs its password. The user name does not matter.");
        }
        Party sender = Party.at(visitor.address(), "");
        String address = sender.group();
        Tries tries = triesOf(link);
        enter(tries.lock);
        try {
            requireTryLeft(tries, address, visitor.nowMillis());
            if (!isRight(link, tries, sender, SecretText.candidates(password))) {
                tries.wrong++;
                tries.wrongByAddress.merge(address, 1, Integer::sum);
                throw required(link, "The password is wrong.").because("a wrong password for the link " + link.id());
            }
            tries.trusted.addLast(address);
            if (tries.trusted.size() > MAX_TRUSTED_ADDRESSES) {
                tries.trusted.removeFirst();
            }
        } finally {
            tries.lock.unlock();
        }
    }

    static @Nullable String password(@Nullable String authorization) {
        if (authorization == null || !authorization.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            return null;
        }
        try {
            String pair = new String(
                    Base64.getDecoder()
                            .decode(authorization.substring(BASIC.length()).strip()),
                    StandardCharsets.UTF_8);
            return pair.substring(pair.indexOf(':') + 1);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private synchronized Tries triesOf(ListedLink link) {
        Tries tries = links.computeIfAbsent(link.token(), _ -> new Tries());
        if (links.size() > MAX_LINKS) {
            links.pollFirstEntry();
        }
        return tries;
    }

    private static void enter(ReentrantLock lock) throws RequestException {
        if (!lock.tryLock()) {
            if (lock.getQueueLength() >= MAX_WAITING) {
                throw new RequestException(RequestError.SLOW_DOWN);
            }
            lock.lock();
        }
    }

    private static void requireTryLeft(Tries tries, String address, long nowMillis) throws RequestException {
        if (tries.wrong == 0 || Math.abs(nowMillis - tries.windowMillis) >= WINDOW.toMillis()) {
            tries.windowMillis = nowMillis;
            tries.wrong = 0;
            tries.wrongByAddress.clear();
        }
        if (tries.wrongByAddress.getOrDefault(address, 0) >= TRIES_PER_ADDRESS
                || (tries.wrong >= TRIES_PER_LINK && !tries.trusted.contains(address))) {
            long seconds = Math.ceilDiv(tries.windowMillis + WINDOW.toMillis() - nowMillis, 1000);
            throw new RequestException(RequestError.TOO_MANY_TRIES).withHeader("Retry-After", Long.toString(seconds));
        }
    }

    private boolean isRight(ListedLink link, Tries tries, Party sender, List<String> candidates)
            throws RequestException {
        for (String password : candidates) {
            if (isRight(link, tries, sender, password)) {
                return true;
            }
        }
        return false;
    }

    private boolean isRight(ListedLink link, Tries tries, Party sender, String password) throws RequestException {
        byte[] digest = digest(link.secret() + Normalizer.normalize(password, Normalizer.Form.NFC));
        if (tries.rightDigest == null) {
            try (Turns.Turn _ = hashing.enter(sender)) {
                if (!PasswordHash.matches(link.passwordHash(), password)) {
                    return false;
                }
            }
            tries.rightDigest = digest;
        }
        return MessageDigest.isEqual(digest, tries.rightDigest);
    }

    private static byte[] digest(String text) {
        return ChecksumAlgorithm.SHA256.digest(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Each link is a realm of its own, so that a browser keeps the passwords of several apart. */
    private static RequestException required(ListedLink link, String message) {
        return new RequestException(RequestError.PASSWORD_REQUIRED, message)
                .withHeader("WWW-Authenticate", "Basic realm=\"link " + link.id() + "\", charset=\"UTF-8\"");
    }
}
