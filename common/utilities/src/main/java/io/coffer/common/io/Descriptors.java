package io.coffer.common.io;

import java.io.IOException;

/** Operations that Java lacks for file descriptors that a native library has opened. */
public final class Descriptors {
    private Descriptors() {}

    /**
     * Returns a second descriptor for the same file or socket, which stays valid until the caller closes it.
     *
     * @throws IOException if the process may not open more files, or the system is not Linux
     */
    public static int duplicate(int descriptor) throws IOException {
        return Libc.instance()
                .orElseThrow(() -> new IOException("descriptors cannot be duplicated on this system"))
                .duplicate(descriptor);
    }
}
