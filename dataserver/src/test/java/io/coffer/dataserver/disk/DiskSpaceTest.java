package io.coffer.dataserver.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.cluster.Disk;
import io.coffer.common.io.FileSystem;
import java.io.IOException;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;

final class DiskSpaceTest {
    private String error = "";

    /** It only answers the question about its space. */
    private final FileSystem files = (FileSystem)
            Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {FileSystem.class}, (_, _, _) -> {
                if (!error.isEmpty()) {
                    throw new IOException(error);
                }
                return new FileSystem.Space(1L << 40, 1L << 39);
            });

    private Disk.State afterFailedChecks(String message, int checks) throws IOException {
        error = "";
        DiskHealth health = new DiskHealth("/d", new HangWatch("/d"));
        DiskSpace space = new DiskSpace(files, "/d", health, DiskOptions.DEFAULT, () -> 0);
        error = message;
        for (int i = 0; i < checks; i++) {
            assertThatThrownBy(space::check).isInstanceOf(ChunkException.class);
        }
        return health.state();
    }

    @Test
    void anIdleDiskFailsOnlyAfterRepeatedErrorsOfItsMedium() throws IOException {
        assertThat(afterFailedChecks("/d: Input/output error", 2)).isEqualTo(Disk.State.HEALTHY);
        assertThat(afterFailedChecks("/d: Input/output error", 3)).isEqualTo(Disk.State.FAILED);
        // Java reports this when it has no descriptor left for the list of mounts.
        assertThat(afterFailedChecks("Mount point not found", 10)).isEqualTo(Disk.State.HEALTHY);
    }
}
