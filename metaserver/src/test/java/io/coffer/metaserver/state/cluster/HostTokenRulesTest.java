package io.coffer.metaserver.state.cluster;

import static io.coffer.common.cluster.Node.Role.GATEWAY;
import static io.coffer.common.cluster.Node.Role.METASERVER;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.Node;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.SystemGroupCommand;
import io.coffer.common.metadata.cluster.ClusterCommand.CreateToken;
import io.coffer.common.metadata.cluster.ClusterCommand.DeleteToken;
import io.coffer.common.metadata.cluster.ClusterCommand.ExchangeToken;
import io.coffer.common.metadata.cluster.ClusterCommand.RedeemToken;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.JoinToken;
import io.coffer.common.metadata.cluster.NodeCommand.RegisterNode;
import io.coffer.common.metadata.cluster.NodeCommand.RemoveNode;
import io.coffer.metaserver.machine.TestGroup;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HostTokenRulesTest {
    @TempDir
    private Path directory;

    private TestGroup group;

    @BeforeEach
    void found() throws RefusedException {
        group = TestGroup.system(directory);
        register(1);
        group.execute(new CreateToken(
                "line",
                METASERVER,
                hash(1),
                group.nowMillis() + Duration.ofDays(1).toMillis(),
                true));
    }

    @AfterEach
    void close() {
        group.close();
    }

    private static ByteBuffer hash(int first) {
        return ByteBuffer.allocate(32).put(0, (byte) first);
    }

    private static NodeId id(int number) {
        return new NodeId(new UUID(1, number));
    }

    private void register(int number) throws RefusedException {
        group.execute(new RegisterNode(
                new Node(id(number), METASERVER, "m" + number, "s/r/h", "h:1", "h:2", Node.State.UP, false)));
    }

    private Node.Role exchange(String host) throws RefusedException {
        return group.execute(new ExchangeToken("line", hash(1), host, hash(2), GATEWAY, true))
                .tokens()
                .getFirst()
                .role();
    }

    private void assertRefused(SystemGroupCommand<?> command, Refusal refusal) {
        assertThat(TestGroup.refusal(() -> group.execute(command))).isEqualTo(refusal);
    }

    @Test
    void fiveHostsGetAMetaserverAtWhateverStepOfTheirJoinTheOthersAre() throws RefusedException {
        assertThat(exchange("registered")).isEqualTo(METASERVER);
        group.execute(new RedeemToken("registered", hash(2), METASERVER, id(2), hash(3)));
        register(2);
        assertThat(exchange("redeemed")).isEqualTo(METASERVER);
        group.execute(new RedeemToken("redeemed", hash(2), METASERVER, id(3), hash(3)));
        assertThat(exchange("fourth")).isEqualTo(METASERVER);
        assertThat(exchange("fifth")).isEqualTo(METASERVER);

        assertThat(exchange("sixth")).isEqualTo(GATEWAY);
        assertThat(exchange("fifth")).isEqualTo(METASERVER);
        group.execute(new RemoveNode(id(2)));
        assertThat(exchange("seventh")).isEqualTo(METASERVER);
    }

    @Test
    void aHostTokenIsOnlyExchangedAndOnlyWithItsSecret() throws RefusedException {
        group.execute(new CreateToken("single", GATEWAY, hash(1), group.nowMillis() + 60_000));

        assertRefused(new RedeemToken("line", hash(1), METASERVER, id(2), hash(3)), Refusal.INVALID_TOKEN);
        assertRefused(new ExchangeToken("line", hash(9), "host", hash(2), GATEWAY, true), Refusal.INVALID_TOKEN);
        assertRefused(new ExchangeToken("single", hash(1), "host", hash(2), GATEWAY, true), Refusal.INVALID_TOKEN);
        assertRefused(new ExchangeToken("line", hash(1), "single", hash(2), GATEWAY, true), Refusal.INVALID_ARGUMENT);
    }

    @Test
    void noExchangedTokenOutlivesItsHostToken() throws RefusedException {
        long expires = group.nowMillis() + 60_000;
        group.execute(new CreateToken("short", METASERVER, hash(1), expires, true));
        assertThat(group.execute(new ExchangeToken("short", hash(1), "a", hash(2), GATEWAY, false))
                        .tokens()
                        .getFirst()
                        .expiresMillis())
                .isEqualTo(expires);
        exchange("b");

        group.execute(new DeleteToken("line"));

        assertThat(group.ask(new ClusterQuery.ListTokens()).tokens())
                .extracting(JoinToken::id)
                .containsExactly("a", "short");
    }
}
