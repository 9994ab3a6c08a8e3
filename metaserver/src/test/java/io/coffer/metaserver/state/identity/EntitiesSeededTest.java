package io.coffer.metaserver.state.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.AccountId;
import io.coffer.common.io.MemoryTempDirFactory;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.identity.EntitiesReply;
import io.coffer.common.metadata.identity.Entity;
import io.coffer.common.metadata.identity.EntityInfo;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.Group;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.ManagedPolicy;
import io.coffer.common.metadata.identity.Permissions;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import io.coffer.metaserver.machine.TestGroup;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random commands against a map of entities: the rules refuse what the model refuses, lists and counts agree, and nothing stays behind. */
@Tag(Suite.UPGRADE)
@Tag(Suite.QUICK)
final class EntitiesSeededTest {
    private static final List<AccountId> ACCOUNTS =
            List.of(new AccountId("000000000001"), new AccountId("000000000002"));
    private static final List<EntityKind> KINDS = List.of(EntityKind.USER, EntityKind.GROUP, EntityKind.POLICY);

    private final long seed = Seeds.one();
    private final SplittableRandom random = new SplittableRandom(seed);
    private final Map<String, Entity> model = new TreeMap<>();

    private String id(EntityKind kind, int account) {
        return kind.idPrefix() + account + random.nextInt(5);
    }

    /** Now and then a link leads into the other account. */
    private List<String> links(EntityKind kind, int account) {
        return IntStream.range(0, random.nextInt(3))
                .mapToObj(i -> id(kind, random.nextInt(10) == 0 ? 1 - account : account))
                .toList();
    }

    private Entity entity() {
        int account = random.nextInt(2);
        EntityKind kind = KINDS.get(random.nextInt(KINDS.size()));
        String id = id(kind, account);
        long revision =
                (model.containsKey(id) ? model.get(id).info().revision() : 0) + (random.nextInt(10) == 0 ? 1 : 0);
        EntityInfo info = new EntityInfo(
                id,
                ACCOUNTS.get(account),
                (random.nextBoolean() ? "n" : "N") + random.nextInt(8),
                "/",
                "",
                Map.of(),
                0,
                0,
                revision);
        Permissions permissions = new Permissions(
                Map.of(),
                links(EntityKind.POLICY, account),
                random.nextInt(4) == 0 ? id(EntityKind.POLICY, account) : "");
        return switch (kind) {
            case USER -> new User(info).withPermissions(permissions).withGroups(links(EntityKind.GROUP, account));
            case GROUP -> new Group(info).withPermissions(permissions);
            default -> new ManagedPolicy(info, "{}");
        };
    }

    private Stream<Entity> of(AccountId account) {
        return model.values().stream().filter(entity -> entity.account().equals(account));
    }

    private @Nullable Refusal put(Entity entity) {
        long stored =
                model.containsKey(entity.id()) ? model.get(entity.id()).info().revision() : 0;
        if (stored != entity.info().revision()) {
            return Refusal.STALE_EPOCH;
        }
        if (of(entity.account())
                .anyMatch(other -> other.kind() == entity.kind()
                        && !other.id().equals(entity.id())
                        && other.name().equalsIgnoreCase(entity.name()))) {
            return Refusal.ENTITY_EXISTS;
        }
        if (!of(entity.account()).map(Entity::id).toList().containsAll(entity.links())) {
            return Refusal.NO_SUCH_ENTITY;
        }
        model.put(entity.id(), entity.withInfo(entity.info().withRevision(stored + 1)));
        return null;
    }

    private @Nullable Refusal delete(String id, long revision) {
        if (!model.containsKey(id) || model.get(id).info().revision() != revision) {
            return Refusal.STALE_EPOCH;
        }
        if (model.values().stream().anyMatch(other -> other.links().contains(id))) {
            return Refusal.ENTITY_IN_USE;
        }
        model.remove(id);
        return null;
    }

    private void compare(TestGroup group, AccountId account, EntityKind kind, String linkedTo) throws RefusedException {
        List<Entity> listed = new ArrayList<>();
        String after = "";
        do {
            EntitiesReply page =
                    group.ask(new IdentityQuery.ListEntities(account, kind, linkedTo, after, 1 + random.nextInt(3)));
            listed.addAll(page.entities());
            after = page.next();
        } while (!after.isEmpty());
        assertThat(listed)
                .as("seed %s", seed)
                .containsExactlyInAnyOrderElementsOf(of(account)
                        .filter(entity -> entity.kind() == kind
                                && (linkedTo.isEmpty() || entity.links().contains(linkedTo)))
                        .toList());
        assertThat(group.ask(new IdentityQuery.CountEntities(account, kind, linkedTo))
                        .count())
                .as("seed %s", seed)
                .isEqualTo(listed.size());
    }

    @Test
    void theRulesAgreeWithTheModel(@TempDir(factory = MemoryTempDirFactory.class) Path directory)
            throws RefusedException {
        try (TestGroup group = TestGroup.system(directory)) {
            group.execute(new ClusterCommand.RaiseClusterVersion(KnownVersions.IDENTITIES));
            for (AccountId account : ACCOUNTS) {
                group.execute(new AccountCommand.CreateAccount(account, "c" + account, "n" + account, "", false));
            }
            for (int step = 0; step < 3000; step++) {
                Entity entity = entity();
                long revision = entity.info().revision();
                boolean puts = random.nextInt(4) > 0;
                assertThat(TestGroup.refusal(() -> group.execute(
                                puts
                                        ? new IdentityCommand.PutEntity(entity)
                                        : new IdentityCommand.DeleteEntity(entity.id(), revision, false))))
                        .as("seed %s", seed)
                        .isEqualTo(puts ? put(entity) : delete(entity.id(), revision));
                compare(group, entity.account(), entity.kind(), "");
                for (String link : entity.links()) {
                    compare(group, entity.account(), entity.kind(), link);
                }
            }
            for (AccountId account : ACCOUNTS) {
                if (of(account).findAny().isPresent()) {
                    assertThat(TestGroup.refusal(() -> group.execute(new AccountCommand.DeleteAccount(account))))
                            .isEqualTo(Refusal.ENTITY_IN_USE);
                }
                for (Entity entity :
                        of(account).sorted(Comparator.comparing(Entity::kind)).toList()) {
                    group.execute(new IdentityCommand.DeleteEntity(
                            entity.id(), entity.info().revision(), false));
                }
                group.execute(new AccountCommand.DeleteAccount(account));
            }
            assertThat(IdentityRowsFormatTest.rows(group))
                    .as("only the log of changes stays; seed %s", seed)
                    .allMatch(row -> row.matches("(?s)ACCOUNTS [rx].*"));
        }
    }
}
