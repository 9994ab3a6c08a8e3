package io.coffer.metaserver.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.io.DamagedFileException;
import io.coffer.common.io.RealFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CheckpointCopyTest {
    private static final LogPosition AT = new LogPosition(2, 50);
    private static final Map<String, String> FILES = Map.of("CURRENT", "new", "1.sst", "table", "2.sst", "other");

    @TempDir
    private Path temp;

    private Path checkpoint(String directory, String name, Map<String, String> files) throws IOException {
        Path checkpoint = temp.resolve(directory).resolve(Checkpoints.DIRECTORY).resolve(name);
        Files.createDirectories(checkpoint);
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.writeString(checkpoint.resolve(file.getKey()), file.getValue());
        }
        return checkpoint;
    }

    private Map<String, String> copied() throws IOException {
        new CheckpointCopy(
                        RealFileSystem.at(temp.resolve("from")),
                        RealFileSystem.at(temp.resolve("to")),
                        TextState.CHECK,
                        () -> true,
                        false)
                .copy(AT);
        Path checkpoints = temp.resolve("to").resolve(Checkpoints.DIRECTORY);
        try (Stream<Path> all = Files.list(checkpoints)) {
            assertThat(all).containsExactly(checkpoints.resolve(AT.toString()));
        }
        Map<String, String> found = new TreeMap<>();
        try (Stream<Path> files = Files.list(checkpoints.resolve(AT.toString()))) {
            for (Path file : files.toList()) {
                found.put(file.getFileName().toString(), Files.readString(file));
            }
        }
        return found;
    }

    @Test
    void anotherCheckpointOfTheSameNameIsNotBelieved() throws Exception {
        checkpoint("from", AT.toString(), FILES);
        checkpoint("to", AT.toString(), Map.of("CURRENT", "old", "1.sst", "TABLE", "2.sst", "other", "3.sst", "more"));
        assertThat(copied()).isEqualTo(FILES);
    }

    @Test
    void aTableOfAnotherStoreIsNotBelievedThoughItsEndsAreTheSame() throws Exception {
        String ends = "-".repeat(100_000);
        checkpoint("from", AT.toString(), Map.of("1.blob", ends + "new" + ends));
        checkpoint("to", "1_10", Map.of("1.blob", ends + "old" + ends));
        assertThat(copied()).containsEntry("1.blob", ends + "new" + ends);
    }

    @Test
    void aDamagedTableNeverTakesThePlaceOfAnIntactOne() throws Exception {
        String name = TextState.TABLE + "1.sst";
        byte[] intact = TextState.table();
        byte[] damaged = intact.clone();
        damaged[1000] ^= 1;
        Files.write(checkpoint("from", AT.toString(), FILES).resolve(name), damaged);
        Path older = Files.write(checkpoint("to", "1_10", FILES).resolve(name), intact);
        assertThatThrownBy(this::copied).isInstanceOf(DamagedFileException.class);
        assertThat(older).hasBinaryContent(intact);
        assertThat(new Checkpoints(RealFileSystem.at(temp.resolve("to"))).newest())
                .contains(new LogPosition(1, 10));
    }

    @Test
    void anInterruptedCopyIsFinished() throws Exception {
        checkpoint("from", AT.toString(), FILES);
        checkpoint("to", "1_10", Map.of("CURRENT", "old", "1.sst", "table"));
        checkpoint("to", AT + ".tmp", Map.of("1.sst", "table", "2.sst.part", "ot"));
        assertThat(copied()).isEqualTo(FILES);
    }
}
