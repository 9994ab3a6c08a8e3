package io.coffer.deploy.cli.admin.shared;

import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.client.Terminal;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/**
 * The question before an act that cannot be undone, and the option {@code --yes} that skips it. A command takes it as a {@code @Mixin}, and
 * calls {@link #ask} before its first change. Scripts and {@code --json} get no question, and the command proceeds.
 */
public final class Confirmation {
    @Option(names = "--yes", description = "Do not ask for confirmation at a terminal.")
    private boolean yes;

    /** A question whose text needs calls to the store, which are made only if it is asked. */
    @FunctionalInterface
    public interface Question {
        String text() throws AdminFailure;
    }

    public static boolean isAskedBy(CommandSpec command) {
        return command.mixins().values().stream().anyMatch(mixin -> mixin.userObject() instanceof Confirmation);
    }

    /** @throws AdminFailure unless the act may proceed */
    public void ask(Invocation admin, String question) throws AdminFailure {
        ask(admin, () -> question);
    }

    /** @throws AdminFailure unless the act may proceed */
    public void ask(Invocation admin, Question question) throws AdminFailure {
        if (!yes && !admin.printsJson() && admin.terminal().isTypedCommand()) {
            String text = question.text();
            admin.progress("");
            requireYes(admin.terminal(), text);
        }
    }

    /** The question after a plan. A script cannot answer it, and fails. */
    public static void insist(Invocation admin, String question) throws AdminFailure {
        if (!admin.terminal().isPresent() || admin.printsJson()) {
            throw new AdminFailure("nothing was changed: confirm with --yes, or give --dry-run");
        }
        requireYes(admin.terminal(), question);
    }

    static void requireYes(Terminal terminal, String question) throws AdminFailure {
        if (!agrees(terminal, question)) {
            throw new AdminFailure("nothing was changed");
        }
    }

    public static boolean agrees(Terminal terminal, String question) {
        // Tenants choose the names in a question.
        String answer = terminal.ask(question.replaceAll("[\\p{Cc}&&[^\\n]]", "?") + " [y/N] ");
        return answer.strip().matches("(?i)y(es)?");
    }
}
