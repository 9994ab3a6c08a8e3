package io.coffer.it.orchestration;

import io.coffer.it.LoopFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A drive that a node mounts below the directory of a claim, as docs/deploy/kubernetes.md describes. */
record NodeDrive(Path claim, LoopFileSystem files) implements AutoCloseable {
    static NodeDrive make(LoopFileSystem.Kind kind, Path claim) throws IOException {
        Files.createDirectory(claim);
        // The mounts of a node are shared, which those of this machine need not be.
        LoopFileSystem.run(List.of("mount", "--bind", "--make-shared", claim.toString(), claim.toString()));
        LoopFileSystem files = LoopFileSystem.make(kind, Path.of(claim + ".image"), claim.resolve("disk"), 4096);
        Files.setAttribute(files.root(), "unix:uid", Pod.USER);
        LoopFileSystem.run(List.of("sync", "--file-system", files.root().toString()));
        return new NodeDrive(claim, files);
    }

    /** The operator's step after a return. It waits until the server has let go of the drive. */
    void mountAgain() throws IOException {
        files.unmount();
        files.mount();
    }

    @Override
    public void close() throws IOException {
        files.close();
        LoopFileSystem.run(List.of("umount", claim.toString()));
    }
}
