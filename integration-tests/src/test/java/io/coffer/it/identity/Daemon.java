package io.coffer.it.identity;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** A server from one of Debian's packages, as a child process that listens on loopback. */
public final class Daemon implements AutoCloseable {
    private static final int LAST_PORT = 11_999;
    private static final AtomicInteger NEXT_PORT =
            new AtomicInteger(10_000 + (int) (ProcessHandle.current().pid() % 190) * 10);

    private final Process process;

    /** Starts the command and waits until the port takes connections. */
    public Daemon(Path log, int port, String... command) throws IOException {
        this(log, "127.0.0.1", port, command);
    }

    /** The same for a server at an address of a network that the test has made. */
    Daemon(Path log, String address, int port, String... command) throws IOException {
        this.process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            Awaitility.await()
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> !process.isAlive() || isListening(address, port));
        } catch (RuntimeException e) {
            close();
            throw e;
        }
        if (!process.isAlive()) {
            throw new IOException(command[0] + " has ended; it said:\n" + Files.readString(log));
        }
    }

    /** Skips the test if a file of a package is missing. */
    public static void assumeInstalled(String file, String debianPackage) {
        assumeTrue(Files.exists(Path.of(file)), "the package " + debianPackage + " is not installed");
    }

    /** Skips the test if a program is missing. */
    public static void assumeOnPath(String program) {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                        .anyMatch(folder -> Files.isExecutable(Path.of(folder, program))),
                program + " is not on the PATH");
    }

    /** A port below those that the system gives to connections and other tests, since it is chosen long before it is used. */
    public static int freePort() throws IOException {
        while (NEXT_PORT.get() < LAST_PORT) {
            try (ServerSocket socket =
                    new ServerSocket(NEXT_PORT.incrementAndGet(), 1, InetAddress.getByName("127.0.0.1"))) {
                return socket.getLocalPort();
            } catch (BindException e) {
                // It is taken; the next one is tried.
            }
        }
        throw new IOException("there is no free port up to " + LAST_PORT);
    }

    private static boolean isListening(String address, int port) {
        try (Socket socket = new Socket(address, port)) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
    }
}
