package io.coffer.gateway.core.policy;

import io.coffer.common.id.AccountId;
import io.coffer.gateway.core.error.RequestException;
import java.util.regex.Pattern;

/** A principal as a policy names it. */
public sealed interface PrincipalName {
    /** Stands between the name and the id of a {@linkplain Pinning pinned} user or role. No name has this character. */
    char BEFORE_ID = '#';

    /** Everybody, anonymous requests too. */
    record Everyone() implements PrincipalName {}

    /** An account with all that is in it. */
    record OfAccount(AccountId account) implements PrincipalName {}

    /**
     * A user, and also the account's root if the account has that name.
     *
     * @param name with its path, which lacks the first slash
     */
    record User(AccountId account, String name) implements PrincipalName {}

    /** @param name with its path, which lacks the first slash */
    record Role(AccountId account, String name) implements PrincipalName {}

    /** @param role its name without the path */
    record Session(AccountId account, String role, String name) implements PrincipalName {}

    /** All for whom an identity provider vouches; only in trust policies. */
    record Federated(String provider) implements PrincipalName {
        /** Amazon's ARN keeps the slash at the end of an issuer; both spellings name the same provider. */
        public Federated {
            provider = provider.endsWith("/") ? provider.substring(0, provider.length() - 1) : provider;
        }
    }

    record CanonicalUser(String id) implements PrincipalName {}

    /** A service of Amazon's. Only the one that delivers access logs is here. */
    record Service(String name) implements PrincipalName {}

    /** Checks form only: whether an account exists is asked by who stores a policy. */
    static PrincipalName parse(String type, String text) throws RequestException {
        return switch (type) {
            case "AWS" -> aws(text);
            case "CanonicalUser" -> {
                if (!Forms.CANONICAL.matcher(text).matches()) {
                    throw Malformed.principal(text);
                }
                yield new CanonicalUser(text);
            }
            case "Service" -> {
                if (!Forms.SERVICE.matcher(text).matches()) {
                    throw Malformed.principal(text);
                }
                yield new Service(text);
            }
            default -> throw Malformed.principal(type);
        };
    }

    static PrincipalName federated(String text) throws RequestException {
        if (!Forms.PROVIDER.matcher(text).matches()) {
            throw Malformed.principal(text);
        }
        return new Federated(text);
    }

    private static PrincipalName aws(String text) throws RequestException {
        if (text.equals("*")) {
            return new Everyone();
        }
        if (Forms.ACCOUNT.matcher(text).matches()) {
            return new OfAccount(new AccountId(text));
        }
        var session = Forms.SESSION.matcher(text);
        if (session.matches()) {
            return new Session(new AccountId(session.group(1)), session.group(2), session.group(3));
        }
        var arn = Forms.ARN.matcher(text);
        if (!arn.matches()) {
            throw Malformed.principal(text);
        }
        AccountId account = new AccountId(arn.group(1));
        return switch (arn.group(2)) {
            case null -> new OfAccount(account);
            case "user" -> new User(account, arn.group(3));
            default -> new Role(account, arn.group(3));
        };
    }

    /** How closely this names a principal.  */
    default Naming names(Principal who) {
        Naming asAccount = who instanceof Principal.Root ? Naming.IDENTITY : Naming.ACCOUNT;
        return switch (this) {
            case Everyone() -> Naming.SESSION;
            case OfAccount(AccountId account) -> when(account.equals(who.account()), asAccount);
            case CanonicalUser(String id) -> when(id.equals(who.canonicalId()), asAccount);
            case User(AccountId account, String name) ->
                when(
                        account.equals(who.account())
                                && (who instanceof Principal.Root root && name.equals(root.name())
                                        || who instanceof Principal.User user
                                                && means(name, user.path(), user.name(), user.id())),
                        Naming.IDENTITY);
            case Role(AccountId account, String name) ->
                when(
                        account.equals(who.account())
                                && who instanceof Principal.RoleSession session
                                && means(name, session.path(), session.roleName(), session.roleId()),
                        Naming.IDENTITY);
            case Session(AccountId account, String role, String name) ->
                when(
                        account.equals(who.account())
                                && who instanceof Principal.RoleSession session
                                && name.equals(session.sessionName())
                                && role.equals(isPinned() ? session.roleId() : session.roleName()),
                        Naming.SESSION);
            case Federated(String provider) ->
                when(
                        who instanceof Principal.Federated federated
                                && provider.equals(new Federated(federated.providerArn()).provider()),
                        Naming.SESSION);
            case Service(String name) -> when(who.equals(new Principal.Service(name)), Naming.SESSION);
        };
    }

    private static Naming when(boolean named, Naming naming) {
        return named ? naming : Naming.NONE;
    }

    /** Whether it names a user or role by an id, whose holder need not exist any more. */
    default boolean isPinned() {
        return switch (this) {
            case User(AccountId _, String name) -> hasId(name);
            case Role(AccountId _, String name) -> hasId(name);
            case Session(AccountId _, String role, String _) ->
                Forms.ROLE_ID.matcher(role).matches();
            default -> false;
        };
    }

    private static boolean hasId(String text) {
        return Forms.PINNED.matcher(text).matches();
    }

    private static boolean means(String text, String path, String name, String id) {
        return spells(text, path, name)
                || (text.endsWith(id)
                        && text.length() > id.length()
                        && text.charAt(text.length() - id.length() - 1) == BEFORE_ID);
    }

    /** Whether the text is the path without its first slash, followed by the name. */
    private static boolean spells(String text, String path, String name) {
        int start = path.length() - 1;
        return text.length() == start + name.length() && text.endsWith(name) && text.regionMatches(0, path, 1, start);
    }

    /** As a policy can write it. */
    default String text() {
        return switch (this) {
            case Everyone() -> "*";
            case OfAccount(AccountId account) -> account.value();
            case User(AccountId account, String name) -> "arn:aws:iam::" + account.value() + ":user/" + name;
            case Role(AccountId account, String name) -> "arn:aws:iam::" + account.value() + ":role/" + name;
            case Session(AccountId account, String role, String name) ->
                "arn:aws:sts::" + account.value() + ":assumed-role/" + role + '/' + name;
            case Federated(String provider) -> provider;
            case CanonicalUser(String id) -> id;
            case Service(String name) -> name;
        };
    }

    /** How they are written. */
    final class Forms {
        private static final Pattern ACCOUNT = Pattern.compile("[0-9]{12}");
        private static final Pattern ARN =
                Pattern.compile("arn:aws:iam::([0-9]{12}):(?:root|(user|role)/([\\x21-\\x7e&&[^*?]]{1,576}))");
        private static final Pattern SESSION =
                Pattern.compile("arn:aws:sts::([0-9]{12}):assumed-role/([\\w+=,.@-]{1,64})/([\\w+=,.@-]{1,64})");
        private static final Pattern PINNED = Pattern.compile("#|[^/#]+#(?:AIDA|AROA)[0-9A-F]{32}");
        private static final Pattern ROLE_ID = Pattern.compile("AROA[0-9A-F]{32}");
        private static final Pattern PROVIDER = Pattern.compile("[\\x21-\\x7e&&[^*?]]{1,512}");
        private static final Pattern CANONICAL = Pattern.compile("[0-9a-f]{64}");
        private static final Pattern SERVICE = Pattern.compile("[a-z0-9][a-z0-9.-]{0,127}\\.amazonaws\\.com");

        private Forms() {}
    }
}
