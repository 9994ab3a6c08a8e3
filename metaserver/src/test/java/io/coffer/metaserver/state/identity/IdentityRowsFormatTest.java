package io.coffer.metaserver.state.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.AccountId;
import io.coffer.common.io.MemoryTempDirFactory;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.identity.Entity;
import io.coffer.common.metadata.identity.EntityInfo;
import io.coffer.common.metadata.identity.Group;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.KeyUse;
import io.coffer.common.metadata.identity.ManagedPolicy;
import io.coffer.common.metadata.identity.OpenIdProvider;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.common.metadata.identity.Password;
import io.coffer.common.metadata.identity.Permissions;
import io.coffer.common.metadata.identity.Role;
import io.coffer.common.metadata.identity.Tenant;
import io.coffer.common.metadata.identity.User;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Snapshot;
import io.coffer.metaserver.store.Table;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Holds the rows of {@code docs/internals/formats/identity.md}: one of each kind, as commands leave them. */
final class IdentityRowsFormatTest {
    private static final AccountId ACCOUNT = new AccountId("000000000002");

    private static final String GOLDEN = """
            ACCOUNTS cc 303030303030303030303032
            ACCOUNTS eAGPA1 0a200a05414750413110021a014e22012f2a016432060a01741201763801400248011a040a001001
            ACCOUNTS eAIDA1 0a200a05414944413110021a014e22012f2a016432060a017412017638014002480112430a220a070a016912027b7d12106275696c74696e3a726561646f6e6c791a05414e50413110011a054147504131220d0a0168100118012002280330042a016f30013805
            ACCOUNTS eANPA1 0a200a05414e50413110021a014e22012f2a016432060a01741201763801400248012a0e0a08080112027b7d180110011801
            ACCOUNTS eAOPA1 0a200a05414f50413110021a014e22012f2a016432060a017412017638014002480132090a01751201631a0166
            ACCOUNTS eAROA1 0a200a0541524f413110021a014e22012f2a016432060a0174120176380140024801220b0a0012027b7d18901c2001
            ACCOUNTS l000000000002AGPA1/AIDAAIDA1 4149444131
            ACCOUNTS l000000000002ANPA1/AIDAAIDA1 4149444131
            ACCOUNTS l000000000002builtin:readonly/AIDAAIDA1 4149444131
            ACCOUNTS l000000000002operators/AIDAAIDA1 4149444131
            ACCOUNTS m000000000002AGPAn 4147504131
            ACCOUNTS m000000000002AIDAn 4149444131
            ACCOUNTS m000000000002ANPAn 414e504131
            ACCOUNTS m000000000002AOPAn 414f504131
            ACCOUNTS m000000000002AROAn 41524f4131
            ACCOUNTS nn 303030303030303030303032
            ACCOUNTS ql000000000002AGPA1/AIDA 0000000000000001
            ACCOUNTS ql000000000002ANPA1/AIDA 0000000000000001
            ACCOUNTS ql000000000002builtin:readonly/AIDA 0000000000000001
            ACCOUNTS ql000000000002operators/AIDA 0000000000000001
            ACCOUNTS qm000000000002AGPA 0000000000000001
            ACCOUNTS qm000000000002AIDA 0000000000000001
            ACCOUNTS qm000000000002ANPA 0000000000000001
            ACCOUNTS qm000000000002AOPA 0000000000000001
            ACCOUNTS qm000000000002AROA 0000000000000001
            ACCOUNTS r 0000000000000002
            ACCOUNTS tt 0a017412016418012001
            ACCOUNTS ut/n 303030303030303030303032
            ACCOUNTS x[0][0][0][0][0][0][0][1] 7474
            ACCOUNTS x[0][0][0][0][0][0][0][2] 6b4b
            ACCESS_KEYS kK 0a014b10021a0101220164280130023a05414944413142016e4a027b7d50035a010560066804
            ACCESS_KEYS sK 0a014b10011a016122027333
            ACCESS_KEYS u000000000002AIDA1/K 4b
            """;

    private static EntityInfo info(String id) {
        return new EntityInfo(id, ACCOUNT, "N", "/", "d", Map.of("t", "v"), 1, 2, 0);
    }

    @Test
    void everyRowHasItsBytes(@TempDir(factory = MemoryTempDirFactory.class) Path directory) throws RefusedException {
        try (TestGroup group = TestGroup.system(directory)) {
            group.execute(new ClusterCommand.RaiseClusterVersion(KnownVersions.IDENTITIES));
            group.execute(new IdentityCommand.PutTenant(new Tenant("t", "d", true, 1), true));
            group.execute(new AccountCommand.CreateAccount(ACCOUNT, "c", "n", "", false, "t"));
            Permissions permissions = new Permissions(Map.of("i", "{}"), List.of("builtin:readonly"), "ANPA1");
            for (Entity entity : List.of(
                    new ManagedPolicy(info("ANPA1"), "{}"),
                    new Group(info("AGPA1")),
                    new Role(info("AROA1"), "{}").withoutSessions(),
                    new OpenIdProvider(info("AOPA1"), "u", List.of("c"), List.of("f")),
                    new User(
                            info("AIDA1"),
                            permissions,
                            true,
                            List.of("AGPA1"),
                            new Password("h", 1, true, 2, 3, 4),
                            "o",
                            OperatorRole.TENANT_ADMIN,
                            5,
                            List.of()))) {
                group.execute(new IdentityCommand.PutEntity(entity));
            }
            AccessKey key = new AccessKey(
                    "K",
                    ACCOUNT,
                    ByteBuffer.wrap(new byte[] {1}),
                    "d",
                    true,
                    2,
                    "AIDA1",
                    "n",
                    "{}",
                    3,
                    new AccessKey.Rotation(4, ByteBuffer.wrap(new byte[] {5}), 6));
            group.execute(new IdentityCommand.ReplaceAccessKey(null, key, 0, 0));
            group.execute(new IdentityCommand.NoteKeyUses(List.of(new KeyUse("K", 1, "a", "s3"))));
            assertThat(rows(group)
                            .filter(row -> !row.startsWith("ACCOUNTS a"))
                            .collect(Collectors.joining("\n", "", "\n")))
                    .isEqualTo(GOLDEN);
        }
    }

    /** The rows of accounts and keys: the family, the key as text with other bytes in brackets, and the value in hex. */
    static Stream<String> rows(TestGroup group) {
        List<String> rows = new ArrayList<>();
        try (Snapshot snapshot = group.snapshot()) {
            for (Family family : List.of(Family.ACCOUNTS, Family.ACCESS_KEYS)) {
                try (Rows<ByteBuffer> all = snapshot.scan(new Table<>(family, ScalarRows.BYTES), new byte[0], null)) {
                    for (; all.valid(); all.next()) {
                        StringBuilder row = new StringBuilder(family + " ");
                        for (byte b : all.key()) {
                            row.append(b > ' ' ? Character.toString(b) : "[" + b + "]");
                        }
                        rows.add(row + " " + HexFormat.of().formatHex(ScalarRows.BYTES.encode(all.value())));
                    }
                }
            }
        }
        return rows.stream();
    }
}
