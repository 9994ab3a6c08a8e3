package io.coffer.metaserver.consensus.ratis;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/**
 * The transport between peers: Ratis' own over gRPC, with {@link MemberAppender} on the leader's side and {@link RaftLinks} for steady traffic.
 * Ratis makes it by name and by reflection, hence public.
 */
public final class PeerRpcType implements RpcType {
    /** The parameters of a server with this transport. */
    public static Parameters parameters(RaftLinks links, CheckpointReceiver receiver) {
        Parameters parameters = new Parameters();
        links.addTo(parameters);
        GrpcConfigKeys.Server.setServicesCustomizer(
                parameters,
                (builder, types) -> links.share(builder).intercept(receiver).addService(receiver.offers()));

        return parameters;
    }

    /** The class, as that is how Ratis finds it again. */
    @Override
    public String name() {
        return PeerRpcType.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new Factory(parameters);
    }

    private static final class Factory extends GrpcFactory {
        private final CheckpointOffers offers;
        private final RaftLinks links;
        private final GrpcServices.Customizer customizer;

        Factory(Parameters parameters) {
            super(parameters);
            this.customizer = GrpcConfigKeys.Server.servicesCustomizer(parameters);
            this.links = parameters.getNonNull(RaftLinks.PARAMETER, RaftLinks.class);
            this.offers = new CheckpointOffers(links.calling());
        }

        @Override
        public GrpcServices newRaftServerRpc(RaftServer server) {
            RaftServer guarded = LeaseGuard.of(DurableAppends.of(server));
            links.deliverTo(guarded::appendEntriesAsync);
            return GrpcServicesImpl.newBuilder()
                    .setServer(guarded)
                    .setCustomizer(customizer)
                    .setAdminSslContext(links.accepting())
                    .setClientSslContext(links.accepting())
                    .setServerSslContextForServer(links.accepting())
                    .setServerSslContextForClient(links.calling())
                    .build();
        }

        @Override
        public LogAppender newLogAppender(RaftServer.Division division, LeaderState leader, FollowerInfo member) {
            return new MemberAppender(division, leader, member, offers, links);
        }
    }
}
