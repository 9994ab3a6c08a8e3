package io.coffer.it.console;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/** A real nginx on a free loopback port, which serves a console under {@code /x/}. Tests are skipped without Debian's package. */
public final class Nginx implements AutoCloseable {
    private static final Path PROGRAM = Path.of("/usr/sbin/nginx");
    private static final String CONFIGURATION = """
            daemon off;
            master_process off;
            pid nginx.pid;
            events {}
            http {
              access_log off;
              log_format bodies '$request_method $uri 0$content_length $request_length $body_bytes_sent';
              client_body_temp_path body;
              proxy_temp_path proxy;
              fastcgi_temp_path fastcgi;
              scgi_temp_path scgi;
              uwsgi_temp_path uwsgi;
              upstream consoles { %s }
              server {
                listen 127.0.0.1:%d;
                location %s {
                  proxy_pass http://consoles/;
                  proxy_http_version 1.1;
                  proxy_set_header Host $http_host;
                  proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;
                  proxy_set_header X-Forwarded-Proto $scheme;
                  %s
                }
              }
            }
            """;

    private final Path directory;
    private final int port;
    private Process process;

    /**
     * @param admins the admin addresses of the gateways, which take turns
     * @param directives further directives of the location, such as {@code client_max_body_size 0;}
     */
    public Nginx(Path directory, List<URI> admins, String directives) throws IOException {
        this(directory, "/x/", admins, directives);
    }

    /** Serves any addresses under a path. The directives can write an access log in the format {@code bodies}. */
    public Nginx(Path directory, String path, List<URI> upstreams, String directives) throws IOException {
        assumeTrue(Files.isExecutable(PROGRAM), "nginx is not installed");
        this.directory = directory;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        String servers = upstreams.stream()
                .map(upstream -> "server " + upstream.getAuthority() + ";")
                .collect(Collectors.joining());
        Files.createDirectories(directory);
        Files.writeString(directory.resolve("nginx.conf"), CONFIGURATION.formatted(servers, port, path, directives));
        process = launch();
    }

    public URI address() {
        return URI.create("http://127.0.0.1:" + port);
    }

    public URI console() {
        return address().resolve("/x/");
    }

    /** Cuts all connections, and refuses new ones. */
    public void kill() {
        process.destroyForcibly().onExit().join();
    }

    /** Listens on the same port again, after {@link #kill}. */
    public void restart() throws IOException {
        process = launch();
    }

    private Process launch() throws IOException {
        Path log = directory.resolve("nginx.log");
        Path pid = directory.resolve("nginx.pid");
        Files.deleteIfExists(pid);
        Process started = new ProcessBuilder(
                        PROGRAM.toString(), "-p", directory + "/", "-c", "nginx.conf", "-e", "stderr")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        // nginx writes this file once it listens.
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(pid) || !started.isAlive());
        if (!started.isAlive()) {
            throw new IOException("nginx did not start: " + Files.readString(log));
        }
        return started;
    }

    @Override
    public void close() {
        kill();
    }
}
