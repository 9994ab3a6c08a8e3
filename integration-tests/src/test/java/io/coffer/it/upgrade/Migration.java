package io.coffer.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.it.CofferCommand;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The steps with which an operator opens an {@link ArchivedStore} with this release. */
final class Migration {
    static final String NOTICE = "serves nothing until it is migrated.*coffer migrate";

    private static final Pattern COMMAND = Pattern.compile("coffer migrate (/.*?) *$", Pattern.MULTILINE);

    private Migration() {}

    static boolean isDue(ArchivedStore store) {
        return Integer.parseInt(store.fact("version")) < KnownVersions.SERVED;
    }

    /** Starts an older store, which must serve nothing, and returns the {@link #printedCommand}. */
    static List<String> startInVain(ArchivedStore store) throws Exception {
        String first = store.names().getFirst();
        store.launch(CofferCommand.program());
        if (store.isCluster()) {
            for (String name : store.names()) {
                store.awaitOutput(name, NOTICE);
            }
            // Only the metaserver names the directory, and another role of its process may be quicker.
            store.awaitOutput(first, "coffer migrate /");
            for (String name : store.names("node", "gateway")) {
                assertThatExceptionOfType(ConnectException.class)
                        .isThrownBy(() -> new Socket(store.address(name), 9000).close());
            }
        } else {
            assertThat(store.awaitEnd(store.process(first)))
                    .as(store.log(first))
                    .isEqualTo(2);
        }
        assertThat(store.names()).allSatisfy(name -> assertThat(store.log(name)).doesNotContainPattern("(?m)^ready"));
        return printedCommand(store);
    }

    /** The command that the first process has asked for, with the consent. */
    static List<String> printedCommand(ArchivedStore store) {
        String first = store.names().getFirst();
        Matcher command = COMMAND.matcher(store.log(first));
        assertThat(command.find()).as(store.log(first)).isTrue();
        return Stream.of(("migrate --yes " + command.group(1)).split(" ")).toList();
    }

    /** Runs the command, and starts a single node. The processes of a cluster go on by themselves. */
    static void complete(ArchivedStore store, List<String> command) throws IOException, InterruptedException {
        store.run(command);
        if (!store.isCluster()) {
            store.launch(CofferCommand.program());
        }
    }

    /** Requires that a store that is starting has all its data and takes new ones, and stops it. */
    static void requireServing(ArchivedStore store) throws Exception {
        store.awaitReady(store.names());
        try (Store client = store.client();
                Store repeating = client.repeating()) {
            assertThat(new TestData(client, store.facts())
                            .get("upgrade")
                            .path("version")
                            .asInt())
                    .isGreaterThanOrEqualTo(KnownVersions.SERVED);
            OneOfEach.write(repeating, "new", OneOfEach.Size.COMPACT);
            assertThat(OneOfEach.answers(repeating, "new")).isNotEmpty();
            store.requireWhole(repeating);
        }
        store.stop();
        assertThat(store.output()).filteredOn(line -> line.contains(" ERROR ")).isEmpty();
    }
}
