package io.coffer.deploy.declared;

import static com.google.common.base.Preconditions.checkArgument;

import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ValueOrList;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.gateway.access.identity.EntityLimits;
import io.coffer.gateway.access.rights.BuiltInPolicies;
import io.coffer.gateway.core.error.RequestException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The content of a file of declared state. The records check their values, so that {@link ConfigLoader} reports a fault with its line. The lists at
 * the top belong to the caller's account.
 */
record Declaration(
        List<Tenant> tenants,
        List<Account> accounts,
        List<Policy> policies,
        List<Group> groups,
        List<User> users,
        List<Key> keys,
        List<DeclaredBucket> buckets,
        List<DeclaredTarget> eventTargets,
        List<Setting> settings) {
    private static final Pattern TENANT_NAME = Pattern.compile("[a-z0-9][a-z0-9_.-]{0,63}");
    private static final Pattern ACCOUNT_NAME = Pattern.compile("(?![0-9]{12}$)[A-Za-z0-9_][A-Za-z0-9_.@+-]{0,63}");
    private static final Pattern EMAIL = Pattern.compile("[^\\s@]{1,64}@[^\\s@]{1,189}");

    Account ofCaller(String name) {
        return new Account(
                name,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                policies,
                groups,
                users,
                keys,
                buckets);
    }

    record Setting(String key, Optional<ValueOrList> value, Optional<String> variable, Optional<String> file) {
        Setting {
            checkArgument(
                    Stream.of(value, variable, file).filter(Optional::isPresent).count() == 1,
                    "give exactly one of value, variable and file");
        }

        @Override
        public String toString() {
            return "Setting[" + key + "]";
        }
    }

    record Tenant(
            String name, Optional<String> description, Optional<Limits.Quota> quota, Optional<Limits.Rates> rateLimit) {
        Tenant {
            checkArgument(TENANT_NAME.matcher(name).matches(), "the name has 1 to 64 small letters, digits and _.-");
        }
    }

    record Account(
            String name,
            Optional<String> tenant,
            Optional<String> email,
            Optional<Limits.Quota> quota,
            Optional<Limits.Rates> rateLimit,
            List<Policy> policies,
            List<Group> groups,
            List<User> users,
            List<Key> keys,
            List<DeclaredBucket> buckets) {
        Account {
            checkArgument(
                    ACCOUNT_NAME.matcher(name).matches(),
                    "the name has 1 to 64 letters, digits and _.@+-, and is not 12 digits");
            checkArgument(
                    tenant.stream().allMatch(TENANT_NAME.asMatchPredicate()),
                    "the tenant has 1 to 64 small letters, digits and _.-");
            checkArgument(email.stream().allMatch(EMAIL.asMatchPredicate()), "the email is not an address");
        }
    }

    record Policy(String name, Optional<String> description, String document) {
        Policy {
            requireNames("name", List.of(name));
            checkArgument(BuiltInPolicies.named(name).isEmpty(), "the name %s belongs to a built-in policy", name);
            check("document", () -> EntityLimits.checkPolicy(document));
        }
    }

    record Group(String name, Optional<String> description, List<String> policies) {
        Group {
            requireNames("name", List.of(name));
            requireNames("policies", policies);
        }
    }

    record User(
            String name,
            Optional<String> description,
            List<String> groups,
            List<String> policies,
            Optional<OperatorRole> operator,
            Optional<String> password,
            Optional<String> passwordVariable,
            Optional<String> passwordFile,
            Optional<Limits.Rates> rateLimit,
            List<Key> keys) {
        User {
            requireNames("name", List.of(name));
            requireNames("groups", groups);
            requireNames("policies", policies);
            checkArgument(
                    Stream.of(password, passwordVariable, passwordFile)
                                    .filter(Optional::isPresent)
                                    .count()
                            <= 1,
                    "give only one of password, password-variable and password-file");
        }

        @Override
        public String toString() {
            return "User[" + name + "]";
        }
    }

    record Key(
            Optional<String> accessKey,
            Optional<String> accessKeyVariable,
            Optional<String> accessKeyFile,
            Optional<String> secret,
            Optional<String> secretVariable,
            Optional<String> secretFile,
            Optional<String> description,
            Optional<String> policy) {
        Key {
            checkArgument(
                    Stream.of(accessKey, accessKeyVariable, accessKeyFile)
                                    .filter(Optional::isPresent)
                                    .count()
                            == 1,
                    "give exactly one of access-key, access-key-variable and access-key-file");
            checkArgument(
                    Stream.of(secret, secretVariable, secretFile)
                                    .filter(Optional::isPresent)
                                    .count()
                            == 1,
                    "give exactly one of secret, secret-variable and secret-file");
            checkArgument(
                    secret.stream().noneMatch(text -> text.matches("\\$\\{\\w+}")),
                    "the secret is not expanded; name a variable with secret-variable");
            policy.ifPresent(document -> check("policy", () -> EntityLimits.checkPolicy(document)));
        }

        @Override
        public String toString() {
            return "Key[" + accessKey.orElse("") + "]";
        }
    }

    /** A validation by the store's own code. */
    @FunctionalInterface
    interface StoreCheck {
        void run() throws RequestException;
    }

    static void check(String key, StoreCheck check) {
        try {
            check.run();
        } catch (RequestException e) {
            throw new IllegalArgumentException(key + ": " + e.getMessage(), e);
        }
    }

    private static void requireNames(String key, List<String> names) {
        names.forEach(name -> checkArgument(
                EntityLimits.isName(name), "%s: '%s' is not 1 to 128 letters, digits, spaces and _+=,.@-", key, name));
    }
}
