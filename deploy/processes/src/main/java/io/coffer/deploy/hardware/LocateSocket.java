package io.coffer.deploy.hardware;

import java.io.Closeable;
import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Unix socket through which a dataserver asks the hardware agent to switch a locate LED. It is the agent's only input from the server:
 * {@code on} or {@code off}, a space and a serial number. The answer is {@code done} or the reason for a failure.
 */
final class LocateSocket implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(LocateSocket.class);
    private static final Duration LIMIT = Duration.ofSeconds(8);
    private static final int MAX_BYTES = 512;
    private static final String DONE = "done";

    private final ServerSocketChannel listener;

    /** Switches the LED of a drive. */
    @FunctionalInterface
    interface Switch {
        void set(String serial, boolean on) throws IOException, InterruptedException;
    }

    /** Opens the socket, to which only the agent's user and group may connect. */
    LocateSocket(Path path) throws IOException {
        Files.deleteIfExists(path);
        listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            listener.bind(UnixDomainSocketAddress.of(path));
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-rw----"));
        } catch (IOException e) {
            listener.close();
            throw e;
        }
    }

    /** Waits for one request and answers it. */
    void serve(Switch leds) throws IOException, InterruptedException {
        SocketChannel accepted = listener.accept();
        try (SocketChannel caller = limited(accepted)) {
            send(caller, answer(receive(caller), leds));
        } catch (IOException e) {
            LOG.warn("a request for a locate LED was cut off: {}", e.toString());
        }
    }

    private static String answer(String request, Switch leds) throws InterruptedException {
        String[] words = request.split(" ", 2);
        if (words.length < 2 || !words[0].matches("on|off")) {
            return "the request is malformed";
        }
        try {
            leds.set(words[1], words[0].equals("on"));
            return DONE;
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** Sends a dataserver's request to the agent, and waits for the answer. */
    static void ask(Path path, String serial, boolean on) throws IOException {
        String answer;
        try (SocketChannel agent = limited(SocketChannel.open(StandardProtocolFamily.UNIX))) {
            agent.connect(UnixDomainSocketAddress.of(path));
            send(agent, (on ? "on " : "off ") + serial);
            answer = receive(agent);
        } catch (IOException e) {
            String state = e instanceof ConnectException || Files.notExists(path)
                    ? "does not run"
                    : "does not answer" + (e.getMessage() == null ? "" : ": " + e.getMessage());
            throw new IOException("the hardware agent (coffer-hardware.service) " + state, e);
        }
        if (!answer.equals(DONE)) {
            throw new IOException(answer.isEmpty() ? "the hardware agent gave no answer" : answer);
        }
    }

    /** A Unix socket has no time-out, so it is closed when its time is up. */
    private static SocketChannel limited(SocketChannel channel) {
        CompletableFuture.delayedExecutor(LIMIT.toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> {
                    try {
                        channel.close();
                    } catch (IOException e) {
                        LOG.debug("a connection for a locate LED did not close", e);
                    }
                });
        return channel;
    }

    private static void send(SocketChannel channel, String text) throws IOException {
        Channels.newOutputStream(channel).write(text.getBytes(StandardCharsets.UTF_8));
        channel.shutdownOutput();
    }

    private static String receive(SocketChannel channel) throws IOException {
        return new String(Channels.newInputStream(channel).readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
