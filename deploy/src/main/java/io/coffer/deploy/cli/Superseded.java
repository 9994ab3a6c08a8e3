package io.coffer.deploy.cli;

import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/** The commands whose whole job a newer one does. They keep working, but are neither listed in help, completed nor suggested. */
public final class Superseded {
    private static final Map<String, String> SUCCESSORS = Map.of(
            "coffer admin disk replace", "coffer admin disk lost DISK",
            "coffer admin key rename", "coffer admin key set ID --name NAME");

    private Superseded() {}

    public static Optional<String> successorOf(CommandSpec command) {
        return Optional.ofNullable(SUCCESSORS.get(command.qualifiedName()));
    }

    public static boolean isCurrent(CommandSpec command) {
        return successorOf(command).isEmpty();
    }
}
