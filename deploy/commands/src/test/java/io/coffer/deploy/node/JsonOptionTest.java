package io.coffer.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;

final class JsonOptionTest {
    /** They write a log or a script instead of a result. */
    private static final Set<String> SERVERS = Set.of(
            "coffer completion",
            "coffer server",
            "coffer node",
            "coffer gateway",
            "coffer metaserver",
            "coffer dataserver",
            "coffer hardware",
            "coffer share run",
            "coffer pod");

    @Test
    void everyCommandButTheServersHasTheOption() throws Exception {
        assertThat(Surface.commands().stream()
                        .filter(command -> command.subcommands().isEmpty() && command.findOption("--json") == null)
                        .map(CommandSpec::qualifiedName))
                .isSubsetOf(SERVERS);
    }
}
