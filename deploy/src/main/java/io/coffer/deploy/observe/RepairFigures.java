package io.coffer.deploy.observe;

import io.coffer.common.repair.RepairOutlook;
import io.coffer.deploy.observe.FigureTable.Figure;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/** What the leader of the system group tells about the repair of the whole cluster. On other servers these figures are NaN. */
final class RepairFigures {
    static final List<Figure<Optional<RepairOutlook>>> OUTLOOK = List.of(
            gauge(
                    "coffer.cluster.repair.active",
                    "1 while a volume member, chunk or temporarily replicated extent awaits repair, else 0",
                    outlook -> outlook.state() == RepairOutlook.State.DONE ? 0 : 1),
            gauge(
                    "coffer.cluster.repair.obstacles",
                    "Obstacles to repair, which 'admin repair status' lists",
                    outlook -> outlook.obstacles().size()),
            gauge(
                    "coffer.cluster.repair.left.bytes",
                    "Bytes that volume members still lack, counted or estimated",
                    RepairOutlook::leftBytes),
            gauge(
                    "coffer.cluster.repair.bytes.per.second",
                    "The rate at which volume members are filled",
                    RepairOutlook::bytesPerSecond),
            gauge(
                    "coffer.cluster.repair.left.seconds",
                    "The expected time until every volume member is complete; NaN if it is unknown",
                    outlook -> outlook.secondsLeft().isPresent()
                            ? outlook.secondsLeft().getAsLong()
                            : Double.NaN),
            gauge(
                    "coffer.standins.waiting",
                    "Temporarily replicated extents that await erasure coding",
                    outlook -> outlook.standIns().waiting()),
            gauge(
                    "coffer.standins.waiting.bytes",
                    "Bytes of the extents that await erasure coding",
                    outlook -> outlook.standIns().bytes()));

    private RepairFigures() {}

    private static Figure<Optional<RepairOutlook>> gauge(
            String name, String description, ToDoubleFunction<RepairOutlook> value) {
        return Figure.gauge(
                name, description, outlook -> outlook.map(value::applyAsDouble).orElse(Double.NaN));
    }
}
