package io.coffer.it.identity;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Passes each connection to the next of some loopback ports. Without any, it closes the connection. */
public final class Forwarder implements AutoCloseable {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final ServerSocket listener = new ServerSocket(0, 50, LOOPBACK);
    private volatile List<Integer> targets = List.of();
    private volatile long cutBytes = Long.MAX_VALUE;
    private final AtomicLong sent = new AtomicLong();
    private final AtomicReference<@Nullable String> doomed = new AtomicReference<>();

    public Forwarder() throws IOException {
        Thread.startVirtualThread(this::accept);
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** Cuts the connection that passes each further multiple of so many bytes of requests. */
    public void cutEvery(long bytes) {
        cutBytes = bytes;
    }

    /** The bytes of all requests so far. */
    public long sent() {
        return sent.get();
    }

    /** Lets the server answer the next request that begins with this text, but cuts the connection in place of the answer. */
    public void loseAnswerTo(String begin) {
        doomed.set(begin);
    }

    /** Whether such a request has come. */
    public boolean hasLostAnswer() {
        return doomed.get() == null;
    }

    public void to(List<Integer> ports) {
        targets = ports;
    }

    private void accept() {
        try {
            for (int turn = 0; ; turn++) {
                Socket client = listener.accept();
                List<Integer> now = targets;
                if (now.isEmpty()) {
                    client.close();
                } else {
                    int port = now.get(turn % now.size());
                    Thread.startVirtualThread(() -> relay(client, port));
                }
            }
        } catch (IOException e) {
            // The listener was closed.
        }
    }

    private void relay(Socket client, int port) {
        try (client;
                Socket server = new Socket(LOOPBACK, port)) {
            AtomicBoolean unanswered = new AtomicBoolean();
            Thread.startVirtualThread(() -> copy(client, server, (start, count) -> {
                String begin = doomed.get();
                if (begin != null && start.startsWith(begin) && doomed.compareAndSet(begin, null)) {
                    unanswered.set(true);
                }
                long before = sent.getAndAdd(count);
                return !targets.isEmpty() && before / cutBytes == (before + count) / cutBytes;
            }));
            copy(server, client, (start, _) -> !unanswered.get() || start.startsWith("HTTP/1.1 100"));
        } catch (IOException e) {
            // The client sees its connection closed.
        }
    }

    /** @param passes decides on each piece by its first characters and its length */
    private static void copy(Socket from, Socket to, BiPredicate<String, Integer> passes) {
        try (to) {
            byte[] piece = new byte[64 << 10];
            int count;
            while ((count = from.getInputStream().read(piece)) >= 0
                    && passes.test(new String(piece, 0, Math.min(count, 200), StandardCharsets.ISO_8859_1), count)) {
                to.getOutputStream().write(piece, 0, count);
            }
        } catch (IOException e) {
            // One side has gone, and the other one sees its connection closed.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
