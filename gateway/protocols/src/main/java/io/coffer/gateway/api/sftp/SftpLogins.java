package io.coffer.gateway.api.sftp;

import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.Session;
import io.coffer.common.metadata.identity.SshKey;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.auth.Credential;
import io.coffer.gateway.access.auth.FlatRights;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.auth.SessionTokens;
import io.coffer.gateway.access.federation.Federation;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.identity.SshKeys;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.api.bridge.S3Bridge;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.sender.Identity;
import java.net.InetAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Checks the proofs of SFTP clients. A name is {@code USER@ACCOUNT}, a user of the root account, an access key or a name in the directory. The
 * client never learns why it was refused. Thread-safe.
 */
public record SftpLogins(Identities identities, Federation federation, InstantSource clock) {
    /** The token of a login never leaves the gateway, and is dropped with its connection. */
    private static final Duration LIFE = Duration.ofDays(365);

    private static final int MAX_NAME = 255;
    private static final int MAX_PASSWORD = 2048;

    /** The suffixes with which MinIO's users name the kind of their login. */
    private static final String OF_KEY = "=svc";

    private static final String OF_DIRECTORY = "=ldap";

    S3Bridge.Proof withPassword(InetAddress client, String name, String password) throws RequestException {
        checkName(name);
        // Directories written in C may end a password at a zero, and so take it for an empty one.
        if (password.isEmpty() || password.length() > MAX_PASSWORD || password.indexOf('\0') >= 0) {
            throw refused("the password is empty, too long or no text");
        }
        if (name.endsWith(OF_DIRECTORY)) {
            return ofDirectory(name.substring(0, name.length() - OF_DIRECTORY.length()), password);
        }
        String accessKey = name.endsWith(OF_KEY) ? name.substring(0, name.length() - OF_KEY.length()) : name;
        Secret secret = Secret.of(password);
        if (holderOf(accessKey, secret).isPresent()) {
            return () -> standing(holderOf(accessKey, secret));
        }
        User claimed = find(name).filter(user -> user.password() != null).orElse(null);
        // A mistyped or disabled secret of a key must not reach the directory. But tenants choose the ids of their
        // keys, so none may hide a person.
        if (claimed == null
                && federation.hasDirectory()
                && (identities.credentials().find(accessKey).isEmpty() || federation.isInDirectory(name))) {
            return ofDirectory(name, password);
        }
        User user = identities.passwords().verify(Party.at(client, name), claimed, password);
        if (Objects.requireNonNull(user.password()).resetRequired()) {
            throw refused("the password must be changed first, in the console");
        }
        return begin(user, Session.Terms.NONE);
    }

    /** The caller checks that the client holds the private key. */
    S3Bridge.Proof withKey(String name, String publicKey) throws RequestException {
        checkName(name);
        User user = find(name).orElseThrow(() -> refused("there is no such user"));
        SshKey proven = user.sshKeys().stream()
                .filter(key -> key.enabled() && key.key().equals(publicKey))
                .findFirst()
                .orElseThrow(() -> refused("the user has no enabled SSH key " + SshKeys.fingerprint(publicKey)));
        return proofOf(identities.sessions().ofSshKey(user, proven, LIFE).token());
    }

    private Optional<Identity.Signed> holderOf(String accessKey, Secret secret) throws RequestException {
        return identities
                .credentials()
                .find(accessKey)
                .flatMap(found -> found.provenBy(secret, clock.millis()))
                .filter(key -> key.account().enabled())
                .map(Credential::identity);
    }

    /**
     * Names may be e-mail addresses, and a tenant can name an account after their domain. So the root account's users and the people in the directory come
     * first, unless the name ends in the id of an account or in {@code root}, which no tenant can choose.
     */
    private Optional<User> find(String name) throws RequestException {
        int at = name.lastIndexOf('@');
        String suffix = name.substring(at + 1);
        Account account =
                at < 0 ? null : identities.tenants().findAccount(suffix).orElse(null);
        if (account == null) {
            return ofRootAccount(name);
        }
        Optional<User> named = identities.entities().find(User.class, account.id(), name.substring(0, at));
        if (account.root() || account.id().value().equals(suffix)) {
            return named;
        }
        Optional<User> ofRoot = ofRootAccount(name);
        return ofRoot.isPresent() || named.isEmpty() || federation.isInDirectory(name) ? ofRoot : named;
    }

    private Optional<User> ofRootAccount(String name) throws RequestException {
        Optional<Account> root = identities.tenants().findAccount("root");
        return root.isEmpty()
                ? Optional.empty()
                : identities.entities().find(User.class, root.get().id(), name);
    }

    private S3Bridge.Proof ofDirectory(String name, String password) throws RequestException {
        Federation.Login login = federation.withPassword(name, password);
        return begin(
                login.user(),
                new Session.Terms("", "", List.of(), Map.of(), login.person().context()));
    }

    private S3Bridge.Proof begin(User user, Session.Terms terms) throws RequestException {
        return proofOf(identities
                .sessions()
                .ofLogin(user, terms, LIFE, SessionTokens.Use.BEARER)
                .token());
    }

    private S3Bridge.Proof proofOf(String token) {
        return () -> standing(identities.sessions().bearer(token));
    }

    private Identity standing(Optional<Identity.Signed> holder) throws RequestException {
        return FlatRights.of(holder.orElseThrow(SftpLogins::revoked), identities.switches());
    }

    private static void checkName(String name) throws RequestException {
        if (name.isEmpty() || name.length() > MAX_NAME || name.chars().anyMatch(Character::isISOControl)) {
            throw refused("the name is empty, too long or no text");
        }
    }

    private static RequestException refused(String why) {
        return new RequestException(RequestError.ACCESS_DENIED).because(why);
    }

    private static RequestException revoked() {
        return new RequestException(RequestError.ACCESS_DENIED, "This login was revoked.");
    }
}
