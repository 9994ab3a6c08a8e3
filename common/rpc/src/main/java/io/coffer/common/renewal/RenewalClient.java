package io.coffer.common.renewal;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.config.HostPort;
import io.coffer.common.rpc.ClusterTls;
import io.coffer.common.rpc.ShortChannel;
import io.coffer.proto.rpc.RenewalMessages.FollowRequest;
import io.coffer.proto.rpc.RenewalMessages.FollowResponse;
import io.coffer.proto.rpc.RenewalMessages.PrepareRenewalRequest;
import io.coffer.proto.rpc.RenewalsGrpc;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** Calls the driver of a renewal. Each call has its own connection. Thread-safe. */
public record RenewalClient(ClusterTls tls, Supplier<ClusterMap> map) implements RenewalDesk, RenewalFollower.Driver {

    /** The driver is called at the address that the operator has named, because an intruder can change the map. */
    @Override
    public Prepared prepare(List<Renewal.Member> trusted) throws IOException {
        PrepareRenewalRequest request = PrepareRenewalRequest.newBuilder()
                .addAllMembers(trusted.stream().map(Renewal.Member::toMessage).toList())
                .build();
        String failure = "no trusted host runs a metaserver";
        for (Renewal.Member member : trusted) {
            Node node = map.get().nodes().get(member.node());
            if (node == null || node.role() != Node.Role.METASERVER) {
                continue;
            }
            HostPort address =
                    new HostPort(member.from(), HostPort.parse(node.address()).port());
            try {
                return Prepared.fromMessage(call(address, stub -> stub.prepare(request)));
            } catch (StatusRuntimeException e) {
                failure = "the metaserver at " + address + " cannot lead the renewal: "
                        + e.getStatus().getDescription();
                if (e.getStatus().getCode() != Status.Code.UNAVAILABLE) {
                    break;
                }
            }
        }
        throw new IOException(failure);
    }

    @Override
    public FollowResponse follow(String address, FollowRequest request) throws IOException {
        try {
            return call(HostPort.parse(address), stub -> stub.follow(request));
        } catch (StatusRuntimeException e) {
            throw new IOException("the driver of the renewal at " + address + " does not answer: " + e.getMessage(), e);
        }
    }

    private <R> R call(HostPort address, Function<RenewalsGrpc.RenewalsBlockingStub, R> call) {
        try (ShortChannel channel = ShortChannel.open(address, tls.channel(Node.Role.METASERVER))) {
            return call.apply(RenewalsGrpc.newBlockingStub(channel.channel())
                    .withDeadlineAfter(ShortChannel.DEADLINE.toMillis(), TimeUnit.MILLISECONDS));
        }
    }
}
