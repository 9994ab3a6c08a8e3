package io.coffer.gateway.feature.inspect;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.coffer.common.cluster.Node;
import io.coffer.common.concurrent.ElasticPool;
import io.coffer.common.concurrent.NamedThreads;
import io.coffer.gateway.store.peer.Peers;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;

/** Reads the reports and changes the log levels of all nodes, including dataservers, and answers for this one. Thread-safe. */
public final class Processes {
    /** Even if every character takes three bytes, an answer fits into a message of the relay. */
    static final int MAX_REPORT_CHARS = 1 << 20;

    /** The last line of a report that was too long. */
    static final String TRUNCATED = "[truncated]\n";

    private static final int MAX_WAITING_REPORTS = 8;

    private final Peers peers;
    private final ProcessView view;
    private final Peers.Topic<ReportQuestion, Report> reports;
    private final Peers.Topic<LevelQuestion, Levels> levels;
    private final Peers.Topic<UseQuestion, ProcessView.ProcessorUse> processors;

    record ReportQuestion(ProcessView.Part part) {}

    /** One file of a node. */
    public record Report(String text) {}

    record UseQuestion() {}

    enum Action {
        LIST,
        SET,
        RESET
    }

    /** Only {@code SET} uses the level and the duration. */
    record LevelQuestion(Action action, String logger, ProcessView.Level level, long millis) {}

    /**
     * The answer of one node. An incomplete one is refused, so that it does not fail the answers of the others.
     *
     * @param refusal why the node has changed nothing; empty otherwise
     */
    public record Levels(List<ProcessView.ChangedLevel> levels, String refusal) {
        public Levels {
            levels = List.copyOf(levels);
            Objects.requireNonNull(refusal);
        }
    }

    private Processes(Peers peers, ProcessView view) {
        this.peers = peers;
        this.view = view;
        // A platform thread, because a report is most needed when the virtual threads are stuck.
        Executor reporter =
                new ElasticPool(new NamedThreads("process-report"), 1, MAX_WAITING_REPORTS, Duration.ofSeconds(1));
        this.reports = peers.serve(
                new Peers.Topic<>("process-report", ReportQuestion.class, Report.class, this::report, reporter));
        this.levels = peers.serve(
                new Peers.Topic<>("log-levels", LevelQuestion.class, Levels.class, this::answer, Runnable::run));
        this.processors = peers.serve(new Peers.Topic<>(
                "processor-use",
                UseQuestion.class,
                ProcessView.ProcessorUse.class,
                _ -> view.measureProcessors(),
                Thread::startVirtualThread));
    }

    /** From now on this node answers the questions of others. A dataserver asks none, and needs no result. */
    @CanIgnoreReturnValue
    public static Processes serve(Peers peers, ProcessView view) {
        return new Processes(peers, view);
    }

    /** All nodes, this one first. */
    public List<Peers.Peer> all() {
        return peers.of(Set.of(Node.Role.values()));
    }

    public Peers.Answers<Report> read(List<Peers.Peer> nodes, ProcessView.Part part) {
        return peers.ask(reports, nodes, _ -> new ReportQuestion(part));
    }

    /** Takes a second. */
    public Peers.Answers<ProcessView.ProcessorUse> measureProcessors(List<Peers.Peer> nodes) {
        return peers.ask(processors, nodes, _ -> new UseQuestion());
    }

    public Peers.Answers<Levels> levels(List<Peers.Peer> nodes) {
        return peers.ask(levels, nodes, _ -> new LevelQuestion(Action.LIST, "", ProcessView.Level.INFO, 0));
    }

    public Peers.Answers<Levels> setLevel(
            List<Peers.Peer> nodes, String logger, ProcessView.Level level, Duration duration) {
        return peers.ask(levels, nodes, _ -> new LevelQuestion(Action.SET, logger, level, duration.toMillis()));
    }

    public Peers.Answers<Levels> resetLevel(List<Peers.Peer> nodes, String logger) {
        return peers.ask(levels, nodes, _ -> new LevelQuestion(Action.RESET, logger, ProcessView.Level.INFO, 0));
    }

    private Report report(ReportQuestion question) {
        String text = view.read(question.part());
        return new Report(
                text.length() <= MAX_REPORT_CHARS
                        ? text
                        : text.substring(0, text.lastIndexOf('\n', MAX_REPORT_CHARS) + 1) + TRUNCATED);
    }

    private Levels answer(LevelQuestion question) {
        try {
            List<ProcessView.ChangedLevel> changes = switch (question.action()) {
                case LIST -> view.levels();
                case SET -> view.setLevel(question.logger(), question.level(), Duration.ofMillis(question.millis()));
                case RESET -> view.resetLevel(question.logger());
            };
            return new Levels(changes, "");
        } catch (IllegalArgumentException e) {
            return new Levels(List.of(), String.valueOf(e.getMessage()));
        }
    }
}
