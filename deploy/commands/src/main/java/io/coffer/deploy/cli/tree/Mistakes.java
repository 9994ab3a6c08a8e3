package io.coffer.deploy.cli.tree;

import static java.util.stream.Collectors.joining;

import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Invocation;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Explains a wrong command line in the words of that line, instead of those of the parser or of the admin API. */
final class Mistakes {
    /** The error of a command that needs a subcommand and got none. */
    static final String MISSING_COMMAND = "Missing required command";

    /** The commands of other programs for the objects in a bucket. */
    private static final Pattern FOR_OBJECTS =
            Pattern.compile("cat|cp|download|mirror|mv|objects?|s3|s3api|sync|upload");

    private static final Pattern FIELD = Pattern.compile("'([a-z][a-zA-Z]*)'");
    private static final Pattern CHOICES = Pattern.compile("expected one of \\[(.*?)].* but was ('.*')");

    private Mistakes() {}

    /**
     * Prints the mistake in the last lines of the output, where it is seen. If a subcommand is missing, the list of
     * subcommands comes first.
     */
    static int explain(ParameterException wrong, String... arguments) {
        CommandLine line = wrong.getCommandLine();
        CommandSpec command = line.getCommandSpec();
        PrintWriter err = line.getErr();
        List<String> unknown = unknown(wrong, List.of(arguments));
        String reason = unknown.isEmpty() ? reworded(wrong) : aboutUnknown(command, unknown.getFirst());
        if (reason.equals(MISSING_COMMAND)) {
            line.usage(err);
        }
        err.println("coffer: " + reason);
        List<String> meant = unknown.isEmpty() ? List.of() : Suggestions.of(command, unknown.getFirst());
        if (!meant.isEmpty()) {
            err.println("Did you mean:");
            meant.forEach(one -> err.println("  " + one));
        } else if (command.subcommands().isEmpty()
                && (!unknown.isEmpty() || wrong instanceof MissingParameterException)) {
            err.println("Usage: " + HelpPages.synopsis(command));
        } else if (!unknown.isEmpty() && FOR_OBJECTS.matcher(unknown.getFirst()).matches()) {
            err.println(
                    "Objects are read and written with an S3 client, such as aws, mc or rclone, or in the console.");
        }
        err.println("See '" + command.qualifiedName() + " --help'");
        err.flush();
        return CommandLine.ExitCode.USAGE;
    }

    /** Finds the unknown words of the line. The parser reports a missing option first, even if a mistyped option is the cause. */
    private static List<String> unknown(ParameterException wrong, List<String> arguments) {
        if (wrong instanceof UnmatchedArgumentException unmatched
                && !unmatched.getUnmatched().isEmpty()) {
            return unmatched.getUnmatched();
        }
        if (reason(wrong).startsWith("Unknown subcommand")) {
            return arguments.subList(arguments.indexOf("help") + 1, arguments.size());
        }
        return wrong.getCommandLine().getUnmatchedArguments();
    }

    private static String aboutUnknown(CommandSpec command, String word) {
        if (word.matches("(?s)-.+")) {
            return "'" + command.qualifiedName() + "' has no option '" + word.split("=", 2)[0] + "'";
        }
        return command.subcommands().isEmpty()
                ? "'" + command.qualifiedName() + "' does not take the argument '" + word + "'"
                : "There is no command '" + word + "'";
    }

    private static String reworded(ParameterException wrong) {
        String reason = reason(wrong);
        if (wrong instanceof OverwrittenOptionException twice) {
            return name(twice.getOverwritten()) + " is given more than once";
        }
        if (wrong instanceof MissingParameterException missing) {
            List<ArgSpec> absent = missing.getMissing();
            if (reason.matches("(?s)(Missing required|Expected) parameter for option.*")) {
                return name(absent.getFirst()) + " needs a value: " + HelpPages.spelling(absent.getFirst());
            }
            return reason.contains("one of these")
                    ? "Give one of "
                            + absent.stream().map(HelpPages::spelling).sorted().collect(joining(", "))
                    : "Missing " + absent.stream().map(HelpPages::spelling).collect(joining(" and "));
        }
        return CHOICES.matcher(reason)
                .replaceFirst(found -> Matcher.quoteReplacement(
                        found.group(2) + " is not one of " + found.group(1).toLowerCase(Locale.ROOT)))
                .replaceFirst("^Error: ", "")
                .replaceFirst("positional parameter at index \\S+ \\((.*?)\\)", "$1")
                .replaceFirst("is not (an int|a long)$", "is not a whole number")
                .replaceFirst("is not a double$", "is not a number")
                .replaceFirst("cannot convert ('.*?') to \\w+ \\(.*", "$1 cannot be read");
    }

    /** Suggests the command that lists the kind of item that was not found, unless the message has its own advice. */
    private static String listing(AdminFailure refusal) {
        String reason = reason(refusal);
        // Users, groups and roles share one code.
        String kind =
                refusal.code().equals("NoSuchEntity") ? reason.replaceFirst("(?s) with name .*", "") : refusal.code();
        String command = switch (kind) {
            case "The user" -> "'coffer admin user list'";
            case "The group" -> "'coffer admin group list'";
            case "The role" -> "'coffer admin role list'";
            case "NoSuchAccessKey" -> "'coffer admin key list'";
            case "NoSuchAccount" -> "'coffer admin account list'";
            case "NoSuchApproval" -> "'coffer admin approval list'";
            case "NoSuchBucket" -> "'coffer admin bucket list'";
            case "NoSuchDisk" -> "'coffer admin disk list'";
            case "NoSuchDomain" -> "'coffer admin domain list'";
            case "NoSuchHost" -> "'coffer admin host list'";
            case "NoSuchNode" -> "'coffer admin node list'";
            case "NoSuchToken" -> "'coffer admin token list'";
            case "NoSuchVolume" -> "'coffer admin volume list'";
            default -> "";
        };
        return command.isEmpty() || reason.contains("'coffer ")
                ? reason
                : reason.replaceFirst("\\.$", "") + (reason.endsWith("?") ? " " : "; ") + command
                        + " shows those that exist";
    }

    /** Whether the failure is that of the S3 address which an admin command assumes without {@code --s3}. */
    private static boolean missedAssumedS3(Throwable failure, List<CommandLine> commands) {
        OptionSpec s3 = commands.getLast().getCommandSpec().optionsMap().get("--s3");
        for (CommandLine command : commands) {
            if (s3 != null
                    && s3.stringValues().isEmpty()
                    && command.getCommandSpec().userObject() instanceof Invocation admin) {
                try {
                    return admin.connection()
                            .s3Address(null)
                            .filter(assumed -> reason(failure).contains("can't reach " + assumed + ":"))
                            .isPresent();
                } catch (AdminFailure _) {
                    return false;
                }
            }
        }
        return false;
    }

    /** The reason of a failure, with the next step. Where the store refuses a field of the request, it names the option that gave the field. */
    static String reason(Throwable failure, ParseResult parsed) {
        if (missedAssumedS3(failure, parsed.asCommandLineList())) {
            return reason(failure) + ". If the store serves S3 at another address, give that with --s3 URL";
        }
        if (!(failure instanceof AdminFailure refusal)) {
            return reason(failure);
        }
        if (!refusal.code().equals("InvalidArgument")) {
            return listing(refusal);
        }
        CommandSpec command = parsed.asCommandLineList().getLast().getCommandSpec();
        return FIELD.matcher(reason(failure))
                .replaceAll(found -> Matcher.quoteReplacement(source(command, found.group(1))
                        .filter(_ -> command.args().stream()
                                .noneMatch(any -> any.stringValues().contains(found.group(1))))
                        .map(Mistakes::name)
                        .orElse(found.group())));
    }

    /** The option with the field's name, or else the only argument that has it as its label. */
    private static Optional<ArgSpec> source(CommandSpec command, String field) {
        String name = field.replaceFirst("(Bytes|Seconds)$", "")
                .replaceAll("[A-Z]", "-$0")
                .toLowerCase(Locale.ROOT);
        List<ArgSpec> labelled = command.args().stream()
                .filter(argument ->
                        !argument.inherited() && argument.paramLabel().equalsIgnoreCase(name))
                .toList();
        return Optional.<ArgSpec>ofNullable(command.optionsMap().get("--" + name))
                .or(() -> labelled.size() == 1 ? Optional.of(labelled.getFirst()) : Optional.empty());
    }

    private static String name(ArgSpec argument) {
        return argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
    }

    private static String reason(Throwable failure) {
        return Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    }
}
