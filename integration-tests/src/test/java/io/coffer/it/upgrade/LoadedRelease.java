package io.coffer.it.upgrade;

import io.coffer.it.JoinedCluster;
import io.coffer.it.StoreProcess;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * A release whose processes run inside this JVM, beside those of other releases: they have classes of their own, and share most
 * libraries. So they are ready in a second. The releases must be built with the same major versions of the libraries.
 */
final class LoadedRelease implements JoinedCluster.Launcher {
    private static final String OURS = "io.coffer.";
    private static final String NODE = OURS + "deploy.node.";

    /** It makes classes of the release by their names. */
    private static final String RATIS = "org.apache.ratis.";

    private final ClassLoader classes;

    private static final class OwnClasses extends URLClassLoader {
        OwnClasses(URL... program) {
            super(program, LoadedRelease.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith(OURS) && !name.startsWith(RATIS)) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> known = findLoadedClass(name);
                return known == null ? findClass(name) : known;
            }
        }

        /** The providers that this release names for Ratis may be missing in another, and Ratis' native libraries may differ. */
        @Override
        public Enumeration<URL> getResources(String name) throws IOException {
            return name.startsWith("META-INF/services/" + RATIS) || name.contains("org_apache_ratis_")
                    ? findResources(name)
                    : super.getResources(name);
        }
    }

    /** @param program its {@code ./coffer} */
    LoadedRelease(Path program) throws IOException {
        // The first jar exists only after an edit. The manifest of the second names the others.
        classes = new OwnClasses(
                program.resolveSibling("deploy/target/edits/classes.jar")
                        .toUri()
                        .toURL(),
                program.resolveSibling("deploy/target/coffer.jar").toUri().toURL());
    }

    @Override
    public Process start(List<String> on, String role, Path config, Map<String, String> variables, Path log)
            throws IOException {
        Map<String, String> environment = new HashMap<>(variables);
        environment.put("COFFER_ROOT_ACCESS_KEY", StoreProcess.ACCESS_KEY);
        environment.put("COFFER_ROOT_SECRET_KEY", StoreProcess.SECRET_KEY);
        Files.writeString(log, "");
        return new Loaded(() -> open(role, config, environment), log);
    }

    /** Starts a role, as {@code coffer ROLE --config FILE} does. */
    private AutoCloseable open(String role, Path config, Map<String, String> environment)
            throws ReflectiveOperationException {
        Thread.currentThread().setContextClassLoader(classes);
        String name = role.substring(0, 1).toUpperCase(Locale.ROOT) + role.substring(1);
        Class<?> settings = classes.loadClass(OURS + "deploy.config." + name + "Config");
        Class<?> source = classes.loadClass(OURS + "common.config.ConfigSource");
        Object read = source.getMethod("ofFile", String.class, Map.class, Set.class)
                .invoke(
                        null,
                        config.toString(),
                        environment,
                        Set.of("COFFER_ROOT_ACCESS_KEY", "COFFER_ROOT_SECRET_KEY"));
        Object known = classes.loadClass(OURS + "common.config.ConfigLoader")
                .getMethod("load", Class.class, source)
                .invoke(null, settings, read);
        Class<?> clock = classes.loadClass(OURS + "common.time.WallClock");
        Class<?> removal = classes.loadClass(NODE + "RemovedNodeExit");
        Class<?> inputs = classes.loadClass(NODE + "ProcessEnvironment");
        Object told = accessible(removal.getDeclaredConstructor(Runnable.class))
                .newInstance((Runnable) () -> System.out.println(role + " of " + config + " is no node any more"));
        Object around = accessible(inputs.getDeclaredConstructor(Map.class, clock, removal))
                .newInstance(environment, clock.getField("SYSTEM").get(null), told);
        Method start = classes.loadClass(NODE + name + "Process").getDeclaredMethod("start", settings, inputs);
        start.setAccessible(true);
        return (AutoCloseable) start.invoke(null, known, around);
    }

    private static Constructor<?> accessible(Constructor<?> constructor) {
        constructor.setAccessible(true);
        return constructor;
    }

    /** Presents a role in this JVM as a process. */
    private static final class Loaded extends Process {
        private final CompletableFuture<AutoCloseable> started = new CompletableFuture<>();
        private final CompletableFuture<Integer> ended = new CompletableFuture<>();

        Loaded(Callable<AutoCloseable> opening, Path log) {
            Thread.ofPlatform().daemon().start(() -> {
                try {
                    AutoCloseable process = opening.call();
                    started.complete(process);
                    Files.writeString(log, "ready\n");
                } catch (Exception e) {
                    say(log, e);
                    started.completeExceptionally(e);
                    ended.complete(1);
                }
            });
        }

        private static void say(Path log, Exception e) {
            StringWriter trace = new StringWriter();
            e.printStackTrace(new PrintWriter(trace));
            try {
                Files.writeString(log, trace.toString());
            } catch (IOException other) {
                e.addSuppressed(other);
            }
            System.out.println(trace);
        }

        /** In good order, as with SIGTERM. */
        @Override
        public void destroy() {
            started.thenAcceptAsync(
                    process -> {
                        try {
                            process.close();
                            ended.complete(0);
                        } catch (Exception e) {
                            ended.complete(1);
                            throw new CompletionException(e);
                        }
                    },
                    task -> Thread.ofPlatform().daemon().start(task));
        }

        @Override
        public int waitFor() {
            return ended.join();
        }

        @Override
        public int exitValue() {
            if (!ended.isDone()) {
                throw new IllegalThreadStateException("it runs");
            }
            return ended.join();
        }

        @Override
        public CompletableFuture<Process> onExit() {
            return ended.thenApply(code -> this);
        }

        @Override
        public OutputStream getOutputStream() {
            return OutputStream.nullOutputStream();
        }

        @Override
        public InputStream getInputStream() {
            return InputStream.nullInputStream();
        }

        @Override
        public InputStream getErrorStream() {
            return InputStream.nullInputStream();
        }
    }
}
