package io.coffer.common.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.io.fault.Attempt;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.io.fault.FaultyFileSystem;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DirectoryTargetTest extends BackupTargetContract {
    @TempDir
    private Path directory;

    @Override
    protected BackupTarget target() {
        return new DirectoryTarget(new CrashableFileSystem());
    }

    @Test
    void theDirectoryIsMadeWhenItIsFirstWrittenTo() throws Exception {
        Path place = directory.resolve("new").resolve("place");
        BackupTarget target = new DirectoryTarget(RealFileSystem.at(place));
        assertThat(target.list("pieces")).isEmpty();
        assertThat(place).doesNotExist();
        target.put("pieces/a", new byte[3]);
        assertThat(target.get("pieces/a")).hasSize(3);
        assertThat(target).hasToString(place.toString());
    }

    @Test
    void aPutThatFailsLeavesNothing() throws Exception {
        FaultyFileSystem files = new FaultyFileSystem(new CrashableFileSystem());
        DirectoryTarget target = new DirectoryTarget(files);
        files.inject(Attempt.Operation.WRITE, new Fault.NoSpace()).times(1);
        assertThatThrownBy(() -> target.put("pieces/a", new byte[100])).hasMessageContaining("no space");
        assertThat(files.list("pieces")).isEmpty();
    }

    @Test
    void whatACrashLeftOfAPutIsntListedAndGoes() throws Exception {
        CrashableFileSystem files = new CrashableFileSystem();
        DirectoryTarget target = new DirectoryTarget(files);
        target.put("pieces/a", new byte[100]);
        files.open("pieces/b" + FileSystem.TEMPORARY_SUFFIX, OpenMode.CREATE).close();
        assertThat(target.list("pieces")).containsExactly("a");
        target.removeLeftovers("pieces");
        assertThat(files.list("pieces")).containsExactly("a");
    }

    @Test
    void aContentThatTheDiskCantReadIsDamaged() throws Exception {
        FaultyFileSystem files = new FaultyFileSystem(new CrashableFileSystem());
        DirectoryTarget target = new DirectoryTarget(files);
        target.put("a", new byte[100]);
        files.inject(Attempt.Operation.READ, new Fault.InputOutputError());
        assertThatThrownBy(() -> target.get("a")).isInstanceOf(DamagedException.class);
    }
}
