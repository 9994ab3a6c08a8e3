package io.coffer.gateway.api.admin.monitoring;

import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.feature.alert.AlarmDelivery;
import io.coffer.gateway.store.peer.Omission;
import java.util.List;

/** Lists and tests the destinations of alarm messages. Thread-safe. */
public record DestinationOperations(AlarmDelivery delivery) {
    public record AlarmDestination(
            String node,
            @Meaning("email or webhook.") String destination,

            @Meaning("The recipients, or the host of the webhook.")
            String address,

            @Meaning("When it last accepted a message from this gateway; empty if it has not since the start.")
            String lastSent,

            @Meaning(
                    "Why the last attempt failed, or the recipients that lack or have missed a message; otherwise empty.")
            String failure) {}

    public record AlarmDestinationList(
            List<AlarmDestination> items,
            @Meaning("The gateways that have not answered.") List<Omission> omissions) {}

    AlarmDestinationList list(AdminRequest request) {
        AlarmDelivery.States all = delivery.states();
        return new AlarmDestinationList(listed(all.states()), all.omissions());
    }

    AlarmDestinationList test(AdminRequest request) throws AdminException {
        List<AlarmDelivery.State> tested = delivery.test();
        if (tested.isEmpty()) {
            throw new AdminException(
                    409,
                    "NoAlarmDestination",
                    "this process has no destination for alarms: set alarms.email or alarms.webhook with 'coffer admin config set', and call a gateway");
        }
        return new AlarmDestinationList(listed(tested), List.of());
    }

    private static List<AlarmDestination> listed(List<AlarmDelivery.State> states) {
        return states.stream()
                .map(one -> new AlarmDestination(
                        one.node(),
                        one.destination(),
                        one.address(),
                        Times.textOrNever(one.sentMillis()),
                        one.failure().isEmpty() ? one.warning() : one.failure()))
                .toList();
    }
}
