package io.coffer.deploy.node;

import io.coffer.common.cluster.Node;
import io.coffer.common.config.HostPort;
import io.coffer.common.io.FileSystem;
import io.coffer.common.rpc.AuthorityProbe;
import io.coffer.common.rpc.Invitation;
import io.coffer.common.rpc.JoinClient;
import io.coffer.common.rpc.JoinException;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.config.NodeConfig;
import io.coffer.metaserver.MetadataRestore;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Gives a stopped node a certificate of another authority of its cluster, after a renewal has left it out or a recovery has changed the authority. It
 * stays the same node, and keeps its disks.
 *
 * @param out gets lines for the operator
 */
public record Readmission(NodeConfig config, WallClock clock, Consumer<String> out) {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /**
     * The configured token, if a metaserver shows that it is of a later authority of the node's cluster. The token with which the node first joined
     * stays in its configuration, and must never lead it back to a former authority.
     */
    static Optional<Invitation> configuredToken(NodeConfig config, NodeIdentity own) throws IOException {
        Optional<Invitation> token = ConfiguredToken.ofAnotherAuthority(config, own);
        if (token.isEmpty()) {
            return token;
        }
        List<HostPort> metaservers = new StoredMetaservers(config.files()).after(config.metaservers());
        return token.filter(invitation -> AuthorityProbe.at(metaservers).values().stream()
                .anyMatch(authority -> invitation.isFrom(authority) && own.isSupersededBy(authority)));
    }

    /** Nothing changes unless the cluster takes the token. It can be repeated after any failure. */
    public NodeIdentity run(NodeIdentity former, Invitation token, List<HostPort> metaservers, List<String> hosts)
            throws IOException, JoinException, InterruptedException {
        return new JoinClient(config.keys(), clock, Ticker.SYSTEM, new SecureRandom(), PAUSE)
                .rejoin(
                        former,
                        token,
                        metaservers,
                        new JoinClient.Applicant(former.role(), config.name(), hosts),
                        PATIENCE,
                        () -> {
                            if (former.role() == Node.Role.METASERVER) {
                                setMetadataAside();
                            }
                        });
    }

    /**
     * Moves a metaserver's metadata aside, so that the other metaservers fill it again. An intruder could have written
     * to them after the cluster had stopped trusting this node.
     */
    private void setMetadataAside() throws IOException {
        FileSystem directory = config.files();
        if (MetadataRestore.isInUse(directory.subdirectory(MetaserverProcess.META))) {
            String former = MetaserverProcess.FORMER + clock.now().getEpochSecond();
            directory.createDirectories(former);
            directory.rename(MetaserverProcess.META, former + "/" + MetaserverProcess.META);
            directory.syncDirectory(former);
            directory.syncDirectory("");
            out.accept("The other metaservers fill this one again. Its former metadata stay in " + config.directory()
                    + "/" + former + ": delete them once the cluster is well.");
        }
    }
}
