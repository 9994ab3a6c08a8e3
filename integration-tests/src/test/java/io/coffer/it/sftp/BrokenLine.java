package io.coffer.it.sftp;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/** Passes connections on to a local port, and cuts the first one in the middle of an upload. */
final class BrokenLine implements AutoCloseable {
    /** Completes when the line has been cut. */
    final CompletableFuture<Void> cut = new CompletableFuture<>();

    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

    /** @param meanwhile runs after so many bytes, before the client learns of the break */
    BrokenLine(int port, long bytes, Callable<?> meanwhile) throws IOException {
        Thread.ofVirtual().start(() -> {
            try {
                for (long limit = bytes; ; limit = Long.MAX_VALUE) {
                    connect(server.accept(), new Socket(InetAddress.getLoopbackAddress(), port), limit, meanwhile);
                }
            } catch (IOException closed) {
                cut.completeExceptionally(closed);
            }
        });
    }

    private void connect(Socket near, Socket far, long limit, Callable<?> meanwhile) {
        Thread.ofVirtual().start(() -> pass(far, near, Long.MAX_VALUE));
        Thread.ofVirtual().start(() -> {
            try (near;
                    far) {
                if (pass(near, far, limit)) {
                    meanwhile.call();
                    cut.complete(null);
                }
            } catch (Exception e) {
                cut.completeExceptionally(e);
            }
        });
    }

    /** Returns whether the limit was reached. */
    private static boolean pass(Socket from, Socket to, long limit) {
        byte[] piece = new byte[64 << 10];
        try {
            for (long passed = 0; passed < limit; ) {
                int count = from.getInputStream().read(piece);
                if (count < 0) {
                    return false;
                }
                to.getOutputStream().write(piece, 0, count);
                passed += count;
            }
            return true;
        } catch (IOException ended) {
            return false;
        }
    }

    int port() {
        return server.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
