package io.coffer.common.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.FileNotFoundException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The contract of every {@link BackupTarget}. */
public abstract class BackupTargetContract {

    /** An empty one. */
    protected abstract BackupTarget target() throws Exception;

    @Test
    void aContentComesBackUnderItsName() throws Exception {
        BackupTarget target = target();
        byte[] content = new byte[100_000];
        content[99_999] = 7;
        target.put("pieces/a", content);
        target.put("top", new byte[0]);
        assertThat(target.get("pieces/a")).isEqualTo(content);
        assertThat(target.get("top")).isEmpty();
    }

    @Test
    void aNewContentTakesThePlaceOfTheOld() throws Exception {
        BackupTarget target = target();
        target.put("a", new byte[] {1, 2, 3});
        target.put("a", new byte[] {4});
        assertThat(target.get("a")).containsExactly(4);
    }

    @Test
    void whatIsntThereIsMissing() throws Exception {
        BackupTarget target = target();
        assertThatThrownBy(() -> target.get("pieces/a")).isInstanceOf(FileNotFoundException.class);
        assertThat(target.list("pieces")).isEmpty();
        target.delete(List.of("pieces/a"));
        target.removeLeftovers("pieces");
    }

    @Test
    void aDirectoryListsItsOwnNamesOnly() throws Exception {
        BackupTarget target = target();
        target.put("a/1", new byte[1]);
        target.put("a/2", new byte[1]);
        target.put("ab/3", new byte[1]);
        target.put("b", new byte[1]);
        assertThat(target.list("a")).containsExactlyInAnyOrder("1", "2");
        target.delete(List.of("a/1", "ab/3", "a/4"));
        assertThat(target.list("a")).containsExactly("2");
        assertThat(target.list("ab")).isEmpty();
    }

    @Test
    void manyNamesAreListed() throws Exception {
        BackupTarget target = target();
        List<String> names =
                IntStream.range(0, 30).mapToObj(i -> String.format("%04x", i)).toList();
        for (String name : names) {
            target.put("pieces/" + name, new byte[0]);
        }
        assertThat(target.list("pieces")).containsExactlyInAnyOrderElementsOf(names);
    }
}
