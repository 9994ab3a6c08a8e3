package io.coffer.deploy.cli.admin;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;

/**
 * Lets every admin command take its bucket as an argument or as {@code --bucket}, and as a pasted address. A command declares one of the two ways,
 * with the label {@code BUCKET} for an argument, and its words are rewritten into that way before they are parsed.
 */
final class BucketArguments implements IParameterPreprocessor {
    private static final String OPTION = "--bucket";
    private static final String LABEL = "BUCKET";
    private static final String LABEL_WITH_PREFIX = "BUCKET[/PREFIX]";
    private static final String SCHEME = "(?i)^(s3a?://|arn:aws:s3:::)";

    @Override
    @SuppressWarnings("JdkObsolete") // picocli passes a Stack
    public boolean preprocess(
            Stack<String> stack, CommandSpec admin, @Nullable ArgSpec none, Map<String, Object> info) {
        Call call = new Call(admin, stack.reversed());
        call.rewrite();
        stack.clear();
        stack.addAll(call.words.reversed());
        return false;
    }

    /** The words of a command line, and the places of those that may name a bucket. */
    private static final class Call {
        private final List<String> words;
        private final List<Integer> arguments = new ArrayList<>();
        private final List<Integer> bucketOptions = new ArrayList<>();
        private CommandSpec command;

        /** With an unknown option, its value cannot be told from an argument. */
        private boolean hasUnknownOption;

        Call(CommandSpec admin, List<String> typed) {
            command = admin;
            words = new ArrayList<>(typed);
            boolean optionsEnded = false;
            for (int i = 0; i < words.size(); i++) {
                String word = words.get(i);
                CommandLine subcommand = command.subcommands().get(word);
                if (optionsEnded || subcommand == null && !word.matches("(?s)-.+")) {
                    arguments.add(i);
                } else if (subcommand != null) {
                    command = subcommand.getCommandSpec();
                    arguments.clear();
                } else if (word.equals("--")) {
                    optionsEnded = true;
                } else {
                    i += noteOption(i);
                }
            }
        }

        /** Returns the number of the following words that are the option's value. */
        private int noteOption(int place) {
            String[] nameAndValue = words.get(place).split("=", 2);
            boolean isFollowed =
                    place + 1 < words.size() && !words.get(place + 1).startsWith("-");
            if (nameAndValue[0].equals(OPTION) && (nameAndValue.length == 2 || isFollowed)) {
                String value = nameAndValue.length == 2 ? nameAndValue[1] : words.remove(place + 1);
                words.set(place, OPTION + '=' + value);
                bucketOptions.add(place);
                return 0;
            }
            OptionSpec option = command.optionsMap().get(nameAndValue[0]);
            hasUnknownOption |= option == null;
            if (option == null
                    || nameAndValue.length == 2
                    || option.typeInfo().isBoolean() && option.arity().min() == 0) {
                return 0;
            }
            return option.arity().min() > 0 || isFollowed ? 1 : 0;
        }

        void rewrite() {
            if (hasUnknownOption) {
                return;
            }
            OptionSpec option = command.optionsMap().get(OPTION);
            if (option != null) {
                toOption(option);
            } else {
                bucketArgument().ifPresent(this::toArgument);
            }
        }

        private Optional<PositionalParamSpec> bucketArgument() {
            return command.positionalParameters().stream()
                    .filter(one -> List.of(LABEL, LABEL_WITH_PREFIX).contains(one.paramLabel()))
                    .findFirst();
        }

        private void toOption(OptionSpec option) {
            for (int place : bucketOptions) {
                words.set(place, OPTION + '=' + name(optionValue(place)));
            }
            if (bucketOptions.isEmpty()
                    && arguments.size() == 1
                    && command.positionalParameters().isEmpty()
                    && !option.isMultiValue()
                    && !words.contains("--")) {
                int place = arguments.getFirst();
                words.set(place, OPTION + '=' + name(words.get(place)));
            }
        }

        private void toArgument(PositionalParamSpec bucket) {
            int index = bucket.index().min();
            if (bucket.isMultiValue()) {
                arguments.stream().skip(index).forEach(place -> words.set(place, read(bucket, words.get(place))));
                bucketOptions.forEach(place -> words.set(place, read(bucket, optionValue(place))));
            } else if (bucketOptions.isEmpty() && index < arguments.size()) {
                int place = arguments.get(index);
                words.set(place, read(bucket, words.get(place)));
            } else if (bucketOptions.size() == 1 && index <= arguments.size()) {
                int option = bucketOptions.getFirst();
                String name = read(bucket, optionValue(option));
                if (name.isEmpty() || name.startsWith("-")) {
                    throw new ParameterException(command.commandLine(), OPTION + " needs the name of a bucket");
                }
                int place = index < arguments.size() ? arguments.get(index) : words.size();
                words.add(place, name);
                words.remove(option < place ? option : option + 1);
            }
        }

        private String optionValue(int place) {
            return words.get(place).substring(OPTION.length() + 1);
        }

        /** Every character of a prefix counts. */
        private String read(PositionalParamSpec bucket, String typed) {
            return bucket.paramLabel().equals(LABEL) ? name(typed) : typed.replaceFirst(SCHEME, "");
        }

        private String name(String typed) {
            String name = typed.strip().replaceFirst(SCHEME, "").replaceFirst("/$", "");
            // An empty name would mean all buckets to some commands.
            if (name.contains("/") || name.startsWith("-") || name.isEmpty() && !typed.isEmpty()) {
                throw new ParameterException(
                        command.commandLine(),
                        "'" + typed + "' is not a bucket such as backups, s3://backups/ or TENANT:backups");
            }
            return name;
        }
    }
}
