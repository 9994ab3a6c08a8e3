package io.coffer.deploy.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

final class ConfirmationTest extends AdminCommandFixture {
    /** Words in the name or the description of a command that may destroy something. */
    private static final Pattern SUSPECT = Pattern.compile(
            "(?i)\\b(delete|remove|revoke|discard|purge|destroy|erase|abort|replace|retire|give\\b.* up|permanently|undone|impossible)\\b");

    /** Another command undoes these, or they lose nothing. */
    private static final Set<String> REVERSIBLE = Set.of(
            "backup schedule",
            "branding set-hosts",
            "certificate install",
            "delivery purge",
            "event set-target",
            "group remove",
            "metaserver remove",
            "policy put-inline",
            "policy remove-boundary",
            "policy update",
            "quota delete",
            "rate-limit delete",
            "residency revoke",
            "role revoke-sessions",
            "role trust",
            "secrets replace-keys",
            "user operator",
            "user revoke-sessions");

    private static Stream<CommandSpec> leaves(CommandSpec command) {
        return command.subcommands().isEmpty()
                ? Stream.of(command)
                : command.subcommands().values().stream().distinct().flatMap(sub -> leaves(sub.getCommandSpec()));
    }

    private static Stream<CommandSpec> commands() {
        return leaves(new AdminCommand().commandLine().getCommandSpec());
    }

    private static String nameOf(CommandSpec command) {
        return command.qualifiedName().substring("admin ".length());
    }

    @Test
    void everyCommandThatMayDestroySomethingAsksOrIsReversible() {
        assertThat(commands()
                        .filter(command -> SUSPECT.matcher(command.name() + " "
                                        + String.join(
                                                " ", command.usageMessage().description()))
                                .find())
                        .filter(command -> !Confirmation.isAskedBy(command))
                        .map(ConfirmationTest::nameOf))
                .as("commands without a question: give each a Confirmation, or list it in REVERSIBLE")
                .isSubsetOf(REVERSIBLE);
    }

    @Test
    @Tag(Suite.FEATURES)
    void noCommandChangesAnythingAfterNo() {
        Map<String, String> arguments = Map.of(
                "backup expire",
                " --last 1",
                "bucket window",
                " --purge",
                "price delete",
                " --from 2030-01",
                "policy delete-inline",
                " --user u",
                "tier sweep",
                " --delete-held");
        answerWithBucket();
        type("n");
        commands().filter(Confirmation::isAskedBy).forEach(command -> {
            String name = nameOf(command);
            long needed = command.positionalParameters().stream()
                    .filter(ArgSpec::required)
                    .count();
            questions.clear();
            assertThat(run((name + " b".repeat((int) needed) + arguments.getOrDefault(name, "")).split(" ")))
                    .as(name)
                    .isOne();
            assertThat(requests)
                    .as(name)
                    .allMatch(request -> request.startsWith("GET ") || request.contains("/rollback/plan "));
            // The commands for hosts and rollbacks first need a plan from the store.
            assertThat(questions)
                    .as(name)
                    .hasSize(name.matches("host .*|bucket (undelete|rollback)") ? questions.size() : 1);
        });
    }

    @Test
    void theQuestionAboutABucketShowsItsOwnerAndSize() {
        answerWithBucket();
        type("y");
        assertThat(run("bucket", "delete", "b", "--force")).isZero();
        assertThat(questions)
                .containsExactly(
                        "The bucket b belongs to the account ann, and has 2.00 GiB in 3 objects with 4 versions.\nDelete it with all its contents? [y/N] ");
        assertThat(requests).last().isEqualTo("DELETE /v1/buckets/b?force=true");
    }

    private void answerWithBucket() {
        answers.put(
                "GET /v1/buckets?prefix=b",
                "{\"items\":[{\"name\":\"b\",\"owner\":\"ann\",\"ownerId\":\"1\"},{\"name\":\"bc\"}]}");
        answers.put(
                "GET /v1/usage?account=1&limit=1&prefix=b",
                "{\"items\":[{\"bucket\":\"b\",\"objects\":3,\"versions\":4,\"bytes\":2147483648}]}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "n", "yes please"})
    void onlyYesLetsTheCommandProceed(String answer) {
        type(answer);
        assertThat(run("key", "delete", "K\033")).isOne();
        assertThat(questions).containsExactly("Delete the key K?? [y/N] ");
        assertThat(err.toString()).isEqualTo("nothing was changed");
        assertThat(requests).isEmpty();

        type(" Y");
        assertThat(run("key", "delete", "K")).isZero();
        assertThat(requests).containsExactly("DELETE /v1/keys/K");
    }

    @Test
    void scriptsJsonAndYesGetNoQuestion() {
        assertThat(run("key", "delete", "K")).isZero();
        type("n");
        assertThat(run("key", "delete", "K", "--json")).isZero();
        assertThat(run("key", "delete", "K", "--yes")).isZero();
        assertThat(questions).isEmpty();
        assertThat(requests).hasSize(3);
    }
}
