package io.coffer.deploy.cli.admin.shared;

import io.coffer.common.unit.Durations;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** restic reads {@code 2m} as two months, and Coffer as two minutes. Where a length is normally days, the user is told. */
public final class BareMinutes {
    private static final Set<String> OPTIONS =
            Set.of("--window", "--longest-lock", "--lifetime", "--waiting-time", "--expires");

    private BareMinutes() {}

    /** Fails the command if the user declines at a terminal. */
    public static void check(Invocation admin, ParseResult parsed) {
        try {
            checkAll(admin, parsed);
        } catch (AdminFailure e) {
            throw new ExecutionException(parsed.commandSpec().commandLine(), e.getMessage(), e);
        }
    }

    private static void checkAll(Invocation admin, ParseResult parsed) throws AdminFailure {
        for (ParseResult level = parsed; level != null; level = level.subcommand()) {
            for (ArgSpec argument : level.matchedArgs()) {
                if (argument instanceof OptionSpec option
                        ? OPTIONS.contains(option.longestName())
                        : argument.paramLabel().equals("LENGTH")) {
                    for (String typed : argument.stringValues()) {
                        check(admin, typed, level.hasMatchedOption("--yes"));
                    }
                }
            }
        }
    }

    public static void check(Invocation admin, String typed, boolean isConfirmed) throws AdminFailure {
        Optional<String> doubt = Durations.doubtAbout(typed);
        doubt.ifPresent(admin::warn);
        if (doubt.isPresent()
                && !isConfirmed
                && !admin.printsJson()
                && admin.terminal().isTypedCommand()) {
            Confirmation.requireYes(admin.terminal(), "Do you mean minutes?");
        }
    }
}
