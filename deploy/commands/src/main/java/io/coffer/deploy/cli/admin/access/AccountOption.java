package io.coffer.deploy.cli.admin.access;

import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The option that says in which account a command looks for users, groups, roles and policies. */
final class AccountOption {
    @Option(
            names = "--account",
            paramLabel = "NAME",
            defaultValue = AdminScopeCheck.OWN_ACCOUNT,
            description = "An account's id or name. Default: the caller's own.")
    private String account = AdminScopeCheck.OWN_ACCOUNT;

    /** The words that name the account in a confirmation question; empty for the caller's own account. */
    String phrase() {
        return account.equals(AdminScopeCheck.OWN_ACCOUNT) ? "" : " of the account " + account;
    }

    /** The path of something in the account. */
    String[] path(String... inside) {
        return Stream.concat(Stream.of("accounts", account), Stream.of(inside)).toArray(String[]::new);
    }

    String name() {
        return account;
    }
}
