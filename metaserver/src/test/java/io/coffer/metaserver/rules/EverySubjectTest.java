package io.coffer.metaserver.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.coffer.common.io.MemoryTempDirFactory;
import io.coffer.common.metadata.BucketGroupCommand;
import io.coffer.common.metadata.BucketGroupQuery;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.SystemGroupCommand;
import io.coffer.common.metadata.SystemGroupQuery;
import io.coffer.common.metadata.wire.RandomRecords;
import io.coffer.metaserver.machine.TestGroup;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Java cannot seal an interface across packages, so the compiler does not notice a subject that a group leaves out. This test does. */
class EverySubjectTest {
    private final RandomRecords records = new RandomRecords(new SplittableRandom(1));

    @TempDir(factory = MemoryTempDirFactory.class)
    Path directory;

    @Test
    void theSystemGroupTakesExactlyItsOwnCommandsAndQueries() {
        try (TestGroup group = TestGroup.system(directory)) {
            assertThat(takenCommands(group)).isNotEmpty().isEqualTo(RandomRecords.leaves(SystemGroupCommand.class));
            assertThat(takenQueries(group)).isNotEmpty().isEqualTo(RandomRecords.leaves(SystemGroupQuery.class));
        }
    }

    @Test
    void aBucketGroupTakesExactlyItsOwnCommandsAndQueries() throws RefusedException {
        try (TestGroup group = TestGroup.bucket(directory)) {
            assertThat(takenCommands(group)).isNotEmpty().isEqualTo(RandomRecords.leaves(BucketGroupCommand.class));
            assertThat(takenQueries(group)).isNotEmpty().isEqualTo(RandomRecords.leaves(BucketGroupQuery.class));
        }
    }

    private List<Class<?>> takenCommands(TestGroup group) {
        return RandomRecords.leaves(Command.class).stream()
                .filter(type ->
                        reachedItsSubject(catchThrowable(() -> group.execute((Command<?>) records.instance(type)))))
                .toList();
    }

    private List<Class<?>> takenQueries(TestGroup group) {
        return RandomRecords.leaves(Query.class).stream()
                .filter(type -> reachedItsSubject(catchThrowable(() -> group.ask((Query<?>) records.instance(type)))))
                .toList();
    }

    /** The fields are random, so the subject itself may well fail or refuse. */
    private static boolean reachedItsSubject(Throwable failure) {
        return !(failure instanceof RefusedException refused
                && refused.detail().matches("not a (command|query) of .*"));
    }
}
