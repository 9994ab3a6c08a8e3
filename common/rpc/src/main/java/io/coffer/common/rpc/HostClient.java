package io.coffer.common.rpc;

import com.google.protobuf.ByteString;
import io.coffer.common.cluster.Node;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.config.HostPort;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.proto.rpc.JoinGrpc;
import io.coffer.proto.rpc.JoinMessages.CheckHostRequest;
import io.coffer.proto.rpc.JoinMessages.ExchangeRequest;
import io.grpc.StatusRuntimeException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The calls of a host that has a {@link JoinLine}. Nothing is sent to a server of another cluster, and each call may be repeated. */
public final class HostClient {
    /** The system group may be busy taking in another host's metaserver. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final JoinLine line;
    private final String name;
    private final HostPast past;
    private final WallClock clock;

    /** A one-time token, and the role that it admits. */
    public record Ticket(Invitation token, Node.Role role) {}

    /** @param name the host's name in the cluster */
    public HostClient(JoinLine line, String name, HostPast past, WallClock clock) {
        this.past = past;
        this.line = line;
        this.name = name;
        this.clock = clock;
    }

    /** Checks the token and the name, and has a metaserver connect to some ports of this host. */
    public HostCheck check(String host, List<Integer> ports) throws JoinException, InterruptedException {
        CheckHostRequest request = CheckHostRequest.newBuilder()
                .setTokenId(line.token().id())
                .setTokenSecret(ByteString.copyFrom(line.token().secret()))
                .setName(name)
                .setHost(host)
                .addAllPorts(ports)
                .addAllFormerNodes(Messages.map(past.formerNodes(), IdCodec::encode))
                .addAllMembers(Messages.map(past.members(), IdCodec::encode))
                .build();
        return HostCheck.fromMessage(call(stub -> stub.checkHost(request)));
    }

    /** Gets a one-time token for a role, or for a metaserver if that is allowed and the cluster needs one. */
    public Ticket exchange(Node.Role role, boolean metaserverIfNeeded, SecureRandom random)
            throws JoinException, InterruptedException {
        Invitation own = line.token().forHost(name, random);
        ExchangeRequest request = ExchangeRequest.newBuilder()
                .setTokenId(line.token().id())
                .setTokenSecret(ByteString.copyFrom(line.token().secret()))
                .setName(name)
                .setNewSecretHash(ByteString.copyFrom(own.secretHash()))
                .setRole(role.toMessage())
                .setMetaserverIfNeeded(metaserverIfNeeded)
                .addAllFormerNodes(Messages.map(past.formerNodes(), IdCodec::encode))
                .addAllMembers(Messages.map(past.members(), IdCodec::encode))
                .build();
        return new Ticket(
                own, Node.Role.fromMessage(call(stub -> stub.exchange(request)).getRole()));
    }

    private <T> T call(Function<JoinGrpc.JoinBlockingStub, T> call) throws JoinException, InterruptedException {
        long start = Ticker.SYSTEM.nanos();
        while (true) {
            JoinException failure = null;
            boolean hopeless = true;
            for (HostPort metaserver : line.metaservers()) {
                List<String> problems =
                        Reachability.problems(List.of(metaserver)).join();
                if (!problems.isEmpty()) {
                    failure = failure != null
                            ? failure
                            : new JoinException("this host cannot reach the cluster: " + problems.getFirst(), null);
                    continue;
                }
                InvitedTrust trust = new InvitedTrust(line.token(), clock);
                try (ShortChannel channel = ShortChannel.open(metaserver, ClusterTls.channel(null, trust))) {
                    return call.apply(JoinGrpc.newBlockingStub(channel.channel())
                            .withDeadlineAfter(ShortChannel.DEADLINE.toMillis(), TimeUnit.MILLISECONDS));
                } catch (StatusRuntimeException e) {
                    failure = JoinClient.failure(metaserver, trust, e);
                    if (JoinClient.isFinal(e.getStatus())) {
                        throw failure;
                    }
                    hopeless &= trust.trouble().isPresent();
                }
            }
            if (hopeless || Ticker.SYSTEM.nanos() - start > PATIENCE.toNanos()) {
                throw failure != null ? failure : new JoinException("the line names no metaserver", null);
            }
            Thread.sleep(PAUSE);
        }
    }
}
