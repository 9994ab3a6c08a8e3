package io.coffer.gateway.feature.alert;

import io.coffer.common.cluster.Node;
import io.coffer.gateway.store.peer.Peers;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;

/**
 * The farewells of this gateway. Every gateway has one for the same change, so they take turns by their names, and each sends only what no other has
 * delivered. A gateway that reaches no other sends at once. Thread-safe, except for {@link #step}.
 */
final class Farewells {
    private final Queue<Farewell> running = new ConcurrentLinkedQueue<>();
    private final Peers peers;
    private final Peers.Topic<Question, Answer> topic;

    record Question(String change) {}

    record Answer(Set<String> delivered) {}

    Farewells(Peers peers) {
        this.peers = peers;
        this.topic = peers.serve(new Peers.Topic<>(
                "alarm-farewells", Question.class, Answer.class, asked -> answer(running, asked), Runnable::run));
    }

    private static Answer answer(Queue<Farewell> farewells, Question asked) {
        return new Answer(farewells.stream()
                .filter(farewell -> farewell.change().equals(asked.change()))
                .flatMap(farewell -> farewell.delivered().stream())
                .collect(Collectors.toSet()));
    }

    void add(Farewell farewell) {
        running.add(farewell);
    }

    boolean isEmpty() {
        return running.isEmpty();
    }

    void step(List<Notice> due, long now) {
        running.removeIf(farewell -> farewell.step(due, () -> askOthers(farewell), now));
    }

    private Farewell.Others askOthers(Farewell farewell) {
        Peers.Peer self = peers.self();
        List<Peers.Peer> others = peers.of(Set.of(Node.Role.GATEWAY)).stream()
                .filter(peer -> !peer.equals(self))
                .toList();
        Peers.Answers<Answer> answers = peers.ask(topic, others, _ -> new Question(farewell.change()));
        return new Farewell.Others(
                answers.given().keySet().stream()
                        .filter(peer -> peer.name().compareTo(self.name()) < 0)
                        .count(),
                answers.given().values().stream()
                        .flatMap(answer -> answer.delivered().stream())
                        .collect(Collectors.toSet()));
    }
}
