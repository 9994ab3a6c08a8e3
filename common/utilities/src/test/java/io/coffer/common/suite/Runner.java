package io.coffer.common.suite;

import io.coffer.common.concurrent.CarrierWatch;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.CancellationToken;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherExecutionRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * The JVM of {@code integration-tests/run}. It writes the report of each class, in Surefire's format, as soon as the class has ended. A class
 * that is stopped early gets no report unless it had already failed, so a report without a failure proves that the class has passed.
 */
public final class Runner implements TestExecutionListener {
    /** The time that stopped tests get to end their processes and unmount their disks. */
    private static final Duration CLEANING_UP = Duration.ofSeconds(45);

    private final Path reports;
    private final PrintStream out;
    private final CancellationToken stop = CancellationToken.create();
    private final Map<String, Report> running = new LinkedHashMap<>();
    private final List<Report> written = new ArrayList<>();
    private boolean failed;

    Runner(Path reports, PrintStream out) {
        this.reports = reports;
        this.out = out;
    }

    /**
     * Runs the tests that a file lists. The property {@code coffer.reports} names the directory of the reports, {@code coffer.tags} may narrow the
     * tests by their tags, and {@code coffer.until} is the second of the epoch by which the JVM must have ended.
     */
    public static void main(String[] arguments) throws IOException {
        CarrierWatch.start();
        Runner runner = new Runner(Path.of(System.getProperty("coffer.reports")), System.out);
        CompletableFuture<Boolean> passed = new CompletableFuture<>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            runner.stop();
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
            // A test that calls System.exit(0) must not look like a success.
            if (!passed.getNow(false)) {
                Runtime.getRuntime().halt(1);
            }
        }));
        Long until = Long.getLong("coffer.until");
        if (until != null) {
            Duration left = Duration.between(Instant.now(), Instant.ofEpochSecond(until));
            if (left.compareTo(CLEANING_UP) <= 0) {
                System.exit(1);
            }
            after(left.minus(CLEANING_UP), runner::stop);
            after(left, () -> System.exit(1));
        }
        try {
            passed.complete(runner.run(
                    Files.readAllLines(Path.of(arguments[0])), System.getProperty("coffer.tags", "none() | any()")));
        } catch (RuntimeException | Error e) {
            e.printStackTrace();
        }
        System.exit(0);
    }

    private static void after(Duration delay, Runnable action) {
        CompletableFuture.delayedExecutor(
                        delay.toMillis(),
                        TimeUnit.MILLISECONDS,
                        task -> Thread.ofPlatform().start(task))
                .execute(action);
    }

    /** Runs tests that are named as {@code class} or {@code class#method}, where {@code *} stands for any part of a method's name. */
    boolean run(List<String> tests, String tags) {
        PostDiscoveryFilter named =
                test -> FilterResult.includedIf(tests.stream().anyMatch(name -> names(name, test)));
        Launcher launcher = LauncherFactory.create();
        TestPlan plan = launcher.discover(LauncherDiscoveryRequestBuilder.request()
                .selectors(tests.stream()
                        .map(name -> DiscoverySelectors.selectClass(name.split("#")[0]))
                        .toList())
                .filters(named, TagFilter.includeTags(tags))
                .build());
        for (String name : tests) {
            if (plan.countTestIdentifiers(test -> names(name, classOf(test.getUniqueIdObject()), methodOf(test)))
                    == 0) {
                out.println("There is no test called " + name);
                return false;
            }
        }
        launcher.execute(LauncherExecutionRequestBuilder.request(plan)
                .listeners(this)
                .cancellationToken(stop)
                .build());
        synchronized (this) {
            return !failed && running.isEmpty() && !stop.isCancellationRequested();
        }
    }

    /** Begins no further test, and interrupts the running ones. */
    synchronized void stop() {
        if (!stop.isCancellationRequested()) {
            stop.cancel();
            for (Report report : running.values()) {
                out.printf("stopped %s after %.0f s%n", report.name, report.seconds());
                report.thread.interrupt();
                if (report.failed) {
                    write(report);
                }
            }
        }
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        if (isClass(test)) {
            String name = classOf(test.getUniqueIdObject());
            running.put(name, new Report(name));
            out.println("running " + name);
        }
    }

    @Override
    public synchronized void executionSkipped(TestIdentifier test, String reason) {
        if (!stop.isCancellationRequested()) {
            executionStarted(test);
            executionFinished(test, TestExecutionResult.aborted(new Exception(reason)));
        }
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        Report report = running.get(classOf(test.getUniqueIdObject()));
        if (report == null) {
            engineFinished(result);
        } else if (stop.isCancellationRequested()) {
            // The interruption must not reach the code that cleans up.
            Thread.interrupted();
        } else {
            add(report, test, result);
            if (isClass(test)) {
                running.remove(report.name);
                write(report);
                out.printf("%s  %s (%.1f s)%n", report.failed ? "FAILED" : "ended ", report.name, report.seconds());
            }
        }
    }

    private void add(Report report, TestIdentifier test, TestExecutionResult result) {
        String method = methodOf(test);
        switch (result.getStatus()) {
            case SUCCESSFUL -> {
                if (test.isTest()) {
                    report.add(method, "");
                }
            }
            case ABORTED -> {
                report.add(method, "<skipped/>");
                out.printf(
                        "skipped %s.%s: %s%n",
                        report.name,
                        method,
                        result.getThrowable().map(Throwable::getMessage).orElse(""));
            }
            case FAILED -> {
                failed = true;
                report.fail(
                        method, result.getThrowable().map(Throwable::getMessage).orElse(null));
                out.printf("FAILED  %s: %s%n", report.name, test.getDisplayName());
                result.getThrowable().ifPresent(failure -> failure.printStackTrace(out));
            }
        }
    }

    /** The shared store is checked when it stops. Any class may have caused a complaint of it, so none of them has passed then. */
    private void engineFinished(TestExecutionResult result) {
        result.getThrowable().ifPresent(failure -> {
            failed = true;
            failure.printStackTrace(out);
            for (Report report : List.copyOf(written)) {
                report.fail("(the end of the run)", failure.getMessage());
                write(report);
            }
        });
    }

    private void write(Report report) {
        try {
            Path draft = Files.writeString(reports.resolve(report.name + ".draft"), report.toXml());
            Files.move(draft, reports.resolve("TEST-" + report.name + ".xml"), StandardCopyOption.ATOMIC_MOVE);
            written.add(report);
        } catch (IOException e) {
            failed = true;
            throw new UncheckedIOException(e);
        }
    }

    private static boolean names(String name, TestDescriptor test) {
        return names(
                name,
                classOf(test.getUniqueId()),
                test.getSource().orElse(null) instanceof MethodSource method ? method.getMethodName() : "");
    }

    private static boolean names(String name, String className, String method) {
        String[] parts = name.split("#");
        return parts[0].equals(className) && (parts.length == 1 || method.matches(parts[1].replace("*", ".*")));
    }

    private static boolean isClass(TestIdentifier test) {
        return test.getUniqueIdObject().getSegments().size() == 2;
    }

    /** An identifier names the engine, then the outermost class, and then the parts of that class. */
    private static String classOf(UniqueId id) {
        return id.getSegments().size() < 2 ? "" : id.getSegments().get(1).getValue();
    }

    private static String methodOf(TestIdentifier test) {
        return test.getSource().orElse(null) instanceof MethodSource method ? method.getMethodName() : "";
    }

    /** The results of one class so far. */
    private static final class Report {
        final String name;
        final Thread thread = Thread.currentThread();
        private final long began = System.nanoTime();
        private final StringBuilder cases = new StringBuilder();
        private double lastCaseEnded;
        boolean failed;

        Report(String name) {
            this.name = name;
        }

        void add(String method, String outcome) {
            double now = seconds();
            cases.append(String.format(
                    Locale.ROOT,
                    "<testcase time=\"%.1f\" classname=\"%s\" name=\"%s\">%s</testcase>\n",
                    now - lastCaseEnded,
                    name,
                    method,
                    outcome));
            lastCaseEnded = now;
        }

        void fail(String method, @Nullable String reason) {
            failed = true;
            String text = Objects.toString(reason, "")
                    .replaceAll("\\p{Cntrl}", " ")
                    .replace("&", "&amp;")
                    .replace("<", "&lt;")
                    .replace("\"", "&quot;");
            add(method, "<failure message=\"%s\"/>".formatted(text));
        }

        double seconds() {
            return (System.nanoTime() - began) / 1e9;
        }

        String toXml() {
            return String.format(
                    Locale.ROOT, "<testsuite name=\"%s\" time=\"%.1f\">\n%s</testsuite>\n", name, seconds(), cases);
        }
    }
}
