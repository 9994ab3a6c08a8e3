package io.coffer.it.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.ClusterProcesses;
import io.coffer.it.CofferCommand;
import io.coffer.it.StoreProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives tests a {@link Store}: one server for all classes of a run, started when the first of them asks. At the end it must stop as it
 * should, and must not have logged an error or the leak of a buffer. {@code -Dcoffer.store=http://host:port} names one that runs already,
 * whose admin interface has the next port, and whose root keys are in the environment.
 */
public final class StoreExtension implements ParameterResolver {
    /** Whether it is a cluster of separate processes, of which tests ask one gateway. */
    private static final boolean CLUSTER = Boolean.getBoolean("coffer.cluster");

    private static final @Nullable String RUNNING = System.getProperty("coffer.store");

    private static final String JAVA_OPTS = "COFFER_JAVA_OPTS";
    private static final String FIND_LEAKS = "-Dio.netty.leakDetection.level=paranoid";
    private static final Map<String, String> ENVIRONMENT =
            Map.of(JAVA_OPTS, FIND_LEAKS, "COFFER_ENCRYPTION_CUSTOMER_KEYS", "always");

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Store.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return context.getRoot()
                .getStore(ExtensionContext.Namespace.create(StoreExtension.class))
                .computeIfAbsent(Running.class, _ -> new Running(), Running.class)
                .store;
    }

    /** The running server, which is stopped at the end of the run. */
    private static final class Running implements AutoCloseable {
        private final Path directory;
        private final Server server;
        private final Store store;

        Running() {
            try {
                directory = Files.createTempDirectory("coffer-it");
                if (RUNNING != null) {
                    server = running(URI.create(RUNNING));
                } else {
                    server = CLUSTER ? cluster(directory) : process(directory);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(e);
            }
            store = new Store(
                    server.s3(),
                    server.admin(),
                    rootKey("COFFER_ROOT_ACCESS_KEY", StoreProcess.ACCESS_KEY),
                    rootKey("COFFER_ROOT_SECRET_KEY", StoreProcess.SECRET_KEY));
        }

        private static String rootKey(String variable, String ours) {
            return RUNNING == null ? ours : System.getenv().getOrDefault(variable, ours);
        }

        @Override
        public void close() throws IOException {
            store.close();
            String output = server.stop();
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
            List<String> complaints = output.lines()
                    .filter(line -> line.contains("LEAK:") || line.contains(" ERROR "))
                    .toList();
            if (!complaints.isEmpty()) {
                throw new AssertionError("the server said " + complaints);
            }
        }
    }

    private record Server(URI s3, URI admin, Supplier<String> end) {
        /** In good order; returns all it has printed. */
        String stop() {
            return end.get();
        }
    }

    /** Somebody else's, who also reads its log. */
    private static Server running(URI s3) {
        return new Server(s3, URI.create("http://" + s3.getHost() + ":" + (s3.getPort() + 1)), () -> "");
    }

    private static Server process(Path directory) throws IOException {
        StoreProcess process = StoreProcess.launch(List.of(directory.resolve("disk")), ENVIRONMENT);
        return new Server(process.s3(), process.admin(), () -> {
            int exit = process.stop();
            assertThat(exit).as("the exit code of the server").isZero();
            return process.output();
        });
    }

    private static Server cluster(Path directory) throws IOException, InterruptedException {
        Map<String, String> environment = new HashMap<>(ENVIRONMENT);
        environment.put(JAVA_OPTS, CofferCommand.SHORT_LIVED + " " + FIND_LEAKS);
        environment.put("COFFER_ENCRYPTION_ROOT_KEY", Base64.getEncoder().encodeToString(new byte[32]));
        ClusterProcesses cluster = ClusterProcesses.start(directory.resolve("cluster"), environment, 3, 4, 2);
        return new Server(cluster.gateways().getFirst(), cluster.admin(0), () -> {
            try (cluster) {
                cluster.stop();
                return cluster.logs(Integer.MAX_VALUE);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(e);
            }
        });
    }
}
