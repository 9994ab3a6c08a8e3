package io.coffer.gateway.api.admin.inspect;

import io.coffer.common.unit.HeapShare;
import io.coffer.common.unit.MemoryBudget;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Archive;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Scope;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.audit.Redaction;
import io.coffer.gateway.feature.inspect.Inspection;
import io.coffer.gateway.feature.inspect.ProcessView;
import io.coffer.gateway.feature.inspect.Processes;
import io.coffer.gateway.store.peer.Omission;
import io.coffer.gateway.store.peer.Peers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Gatherers;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import tools.jackson.databind.json.JsonMapper;

/**
 * Collects the answers of other routes and the reports of all nodes in one archive. A part that fails or is late is named in the archive's
 * {@code README.txt}, and does not fail the rest. Thread-safe.
 */
final class SupportBundle {
    /** The routes whose answers are included. None of them shows a secret or lists users, keys or objects. */
    private static final Set<String> DOCUMENTS = Set.of(
            "GetStatus",
            "GetHealth",
            "GetHistory",
            "GetUpgrade",
            "GetConfig",
            "ListNodes",
            "ListDisks",
            "ListDrains",
            "ListMetadataGroups",
            "ListJobs",
            "GetRepair",
            "GetRebalance",
            "ListProtectionPolicies",
            "ListCertificates",
            "ListLogLevels");

    /** Leaves time for a last question to the nodes within the minute that clients and proxies wait. */
    private static final Duration DEADLINE = Duration.ofSeconds(40);

    /** The reports of so many nodes are in memory at once. */
    private static final int NODES_AT_ONCE = (int) MemoryBudget.PROCESS.atMost(16);

    private static final int MAX_BYTES = (int) HeapShare.SUPPORT_BUNDLE.bytes();
    private static final int MAX_REASON = 300;

    private final AdminDependencies dependencies;
    private final Inspection inspection;
    private final String version;
    private final Processes processes;
    private final List<Route> routes;
    private final Semaphore oneAtATime = new Semaphore(1);

    /** @param routes all routes of the API; the list is complete before the first request */
    SupportBundle(AdminDependencies dependencies, List<Route> routes, Inspection inspection, String version) {
        this.dependencies = dependencies;
        this.inspection = inspection;
        this.version = version;
        this.processes = inspection.processes();
        this.routes = routes;
    }

    Archive make(AdminRequest request) throws AdminException {
        List<Peers.Peer> nodes = NodeChoice.of(processes, request.parameter("node"));
        if (!oneAtATime.tryAcquire()) {
            throw new AdminException(409, "Conflict", "another support bundle is being made: try again in a minute");
        }
        Map<String, FutureTask<String>> documents = new LinkedHashMap<>();
        try {
            for (Route route : routes) {
                if (DOCUMENTS.contains(route.name())) {
                    FutureTask<String> task = new FutureTask<>(() -> call(route, request));
                    documents.put("cluster/" + String.join("-", route.pattern()) + ".json", task);
                    Thread.ofVirtual().name("support-bundle").start(task);
                }
            }
            Contents contents = new Contents();
            for (List<Peers.Peer> some :
                    nodes.stream().gather(Gatherers.windowFixed(NODES_AT_ONCE)).toList()) {
                contents.addReports(some);
            }
            documents.forEach(contents::addDocument);
            return contents.finish();
        } finally {
            documents.values().forEach(task -> task.cancel(true));
            oneAtATime.release();
        }
    }

    /** Calls a route with the rights of the bundle's caller. */
    private static String call(Route route, AdminRequest request) throws Exception {
        Object answer = route.operation()
                .run(new AdminRequest(
                        route,
                        request.caller(),
                        Scope.of(route, request.caller()),
                        route.pattern(),
                        request.signed(),
                        request.browser(),
                        ""));
        return Redaction.text(
                JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(answer) + '\n');
    }

    /** One archive in the making. Used by the request's thread. */
    private final class Contents {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final ZipOutputStream zip = new ZipOutputStream(bytes);
        private final Set<String> files = new HashSet<>();
        private final List<String> missing = new ArrayList<>();
        private final long endNanos = System.nanoTime() + DEADLINE.toNanos();

        /** A node that has not answered is asked no further, because each question would wait for it again. */
        void addReports(List<Peers.Peer> nodes) {
            List<Peers.Peer> answering = nodes;
            for (ProcessView.Part part : ProcessView.Part.values()) {
                String file = part.name().toLowerCase(Locale.ROOT) + ".txt";
                String lacking = part == ProcessView.Part.VERSION ? "" : " (" + file + " and the files after it)";
                if (bytes.size() > MAX_BYTES || System.nanoTime() - endNanos > 0) {
                    answering.forEach(node -> missing.add(
                            "node " + node.name() + lacking + ": no time or room was left; ask for it with --node"));
                    return;
                }
                Peers.Answers<Processes.Report> answers = processes.read(answering, part);
                for (Omission omission : answers.omissions()) {
                    missing.add("node " + omission.node() + lacking + ": " + reason(omission));
                }
                answers.given().forEach((node, report) -> {
                    String name = node.name().replaceAll("[^A-Za-z0-9.-]|^\\.", "_");
                    String folder = files.contains("nodes/" + name + '/' + file) ? name + '-' + node.id() : name;
                    add("nodes/" + folder + '/' + file, String.valueOf(report.text()));
                });
                answering = List.copyOf(answers.given().keySet());
            }
        }

        void addDocument(String file, FutureTask<String> task) {
            try {
                add(file, task.get(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS));
            } catch (ExecutionException e) {
                missing.add(file + ": " + Redaction.forLog(String.valueOf(e.getCause()), MAX_REASON));
            } catch (TimeoutException e) {
                missing.add(file + ": there was no answer in time");
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                missing.add(file + ": the request was interrupted");
            }
        }

        Archive finish() {
            StringBuilder text = new StringBuilder("Support bundle of Coffer %s, made by %s at %s\n\n"
                    .formatted(
                            version,
                            inspection.peers().self().name(),
                            Times.text(dependencies.clock().millis())));
            text.append(missing.isEmpty() ? "Nothing is missing.\n" : "Missing:\n");
            missing.forEach(line -> text.append("- ").append(line).append('\n'));
            add("README.txt", text.toString());
            try {
                zip.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return new Archive(ByteBuffer.wrap(bytes.toByteArray()));
        }

        private void add(String file, String text) {
            try {
                files.add(file);
                zip.putNextEntry(new ZipEntry(file));
                zip.write(text.getBytes(StandardCharsets.UTF_8));
                zip.closeEntry();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static String reason(Omission omission) {
        if (omission.reason() == Omission.Reason.DOWN) {
            return "it is down";
        }
        return omission.reason() == Omission.Reason.NOT_CONNECTED ? "it is not connected" : "it did not answer";
    }
}
