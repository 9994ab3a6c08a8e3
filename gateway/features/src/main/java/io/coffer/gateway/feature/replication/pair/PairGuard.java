package io.coffer.gateway.feature.replication.pair;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.access.safeguard.SafeguardRule;
import io.coffer.gateway.access.safeguard.Weakenings;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.bucket.BucketService;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies this site's safeguards to one call of the other site. A protected change passes only if that site has checked it as such. Used by one thread. */
final class PairGuard {
    /** The sender recognises the refusals of this class by their beginning. */
    static final String REFUSED = "the safeguards of the receiving site refuse it: ";

    private final Pairs.Dependencies dependencies;
    private final OperatorItems operators;
    private final SafeguardRule rule;
    private final SafeguardRule vouched;
    private final String pairing;
    private final Map<String, Item> theirOperators = new HashMap<>();
    private @Nullable Set<String> ourOperators;

    PairGuard(Pairs.Dependencies dependencies, Items items, PairMember self, PairCalls.Question question)
            throws PairException, RequestException {
        this.dependencies = dependencies;
        pairing = question.pairing();
        operators = new OperatorItems(dependencies.metadata(), items, new AccountId(self.root()));
        rule = dependencies.safeguards().rule();
        PairCalls.Claim claim = question.claim();
        if (claim == null) {
            throw new PairException(PairCalls.OUTDATED.formatted(question.from().cluster()));
        }
        vouched = claim.rule();
        claim.operators().stream()
                .map(item -> self.adopt(item, question.from()))
                .forEach(item -> theirOperators.put(item.name(), item));
    }

    /** Whether a rule refuses anything, and does not only raise alarms. */
    static boolean binds(SafeguardRule rule) {
        return rule.secondFactor() || rule.approvals();
    }

    /** Whether the other site needs this site's operators to judge an item. */
    static boolean mayBeOfOperator(Item item, PairMember self) {
        return Stream.of("account", DeviceItems.KIND, KeyItems.SECRET)
                .anyMatch(field -> String.valueOf(item.part(field).value()).contains(self.root()));
    }

    /** Refuses a new pairing in which the receiver would refuse the sender's operators from the start. */
    static void requireAcceptable(PairCalls.Hello receiver, PairCalls.Hello sender) throws PairException {
        PairCalls.Protection asked = receiver.protection();
        PairCalls.Protection given = sender.protection();
        if (binds(asked.rule()) && given.hasOperators() && given.rule().isWeakerThan(asked.rule())) {
            throw new PairException(
                    "the cluster " + sender.site().cluster()
                            + " has weaker safeguards. Set the same ones there, or remove its operators, its identity providers, and its root's device and further keys");
        }
    }

    void admitLeaving() throws PairException, RequestException {
        // The other site leaves in any case.
        alarm(Act.CHANGE_PAIR, "the pair, which the other site has left", PairCalls.LEAVE);
        if (binds(rule) && vouched.isWeakerThan(rule)) {
            throw new PairException("its safeguards are stricter");
        }
    }

    /** Checks a merge that changes an item, before it is written. */
    void admit(Item ours, Item theirs, Item merged) throws PairException, RequestException {

        operators.items().with(ours.name(), (kind, id) -> {
            ItemFields before = ours.fields();
            ItemFields wanted = merged.fields();
            if (kind instanceof DeviceItems) {
                if (DeviceItems.onlyUses(before, wanted)) {
                    return id;
                }
                if (before != null
                        && !DeviceItems.isOfUser(id)
                        && BucketService.hasMfaDelete(dependencies.metadata(), new AccountId(id))) {
                    throw new PairException(
                            "the account has MFA delete at the receiving site, so its root's device can be changed only there");
                }
            }
            if (!rule.alarms()) {
                return id;
            }
            boolean was = isOfOperator(kind, id, before);
            boolean will = isOfOperator(kind, id, wanted);
            Act act = was || will
                    ? (kind instanceof EntityItems ? Act.CHANGE_OPERATOR : Act.CHANGE_CREDENTIALS)
                    : actOf(kind, before, wanted);
            if (act == null) {
                return id;
            }
            if (binds(rule) && vouched.isWeakerThan(rule)) {
                throw new PairException(REFUSED
                        + "it may have been changed without them. Undo the change, or make it at that site too");
            }
            if (binds(rule) && will && !isCheckedThere(was, theirs, Objects.requireNonNull(wanted))) {
                throw new PairException(
                        REFUSED
                                + "one site has changed a user, key, group or policy while the other has made it an operator's. Undo one of the two changes");
            }
            if (before == null || wanted == null || !before.differences(wanted).equals(Set.of("sessions"))) {
                alarm(act, (wanted == null ? ours : merged).label(), ours.name() + new TreeMap<>(merged.parts()));
            }
            ourOperators = null;
            return id;
        });
    }

    private boolean isOfOperator(ItemKind kind, String id, @Nullable ItemFields fields)
            throws PairException, RefusedException, RequestException {
        return fields != null
                && switch (kind) {
                    case DeviceItems _ ->
                        DeviceItems.isOfUser(id)
                                ? operators.isOperator(operators.root().value(), id)
                                : operators.isOperator(id, "");
                    case KeyItems _ -> {
                        KeyItems.Signing owner = fields.parse(KeyItems.SECRET, KeyItems.Signing.class);
                        yield !fields.has("limit")
                                && !fields.has("expires")
                                && operators.isOperator(owner.account(), owner.user());
                    }
                    case EntityItems entities ->
                        entities.kind() == EntityKind.USER
                                ? operators.hasRole(fields)
                                : ourOperators().contains(EntityItems.nameOf(entities.kind(), id));
                    default -> false;
                };
    }

    private Set<String> ourOperators() throws PairException, RefusedException, RequestException {
        if (ourOperators == null) {
            ourOperators = operators.all().keySet();
        }
        return ourOperators;
    }

    private static @Nullable Act actOf(ItemKind kind, @Nullable ItemFields before, @Nullable ItemFields wanted) {
        if (kind instanceof EntityItems entities && entities.kind() == EntityKind.PROVIDER) {
            return Act.CHANGE_IDENTITY_PROVIDER;
        }
        return before == null || wanted == null
                ? null
                : switch (kind) {
                    case RuleItems _
                    when RuleItems.of(wanted).isWeakerThan(RuleItems.of(before)) -> Act.CHANGE_SAFEGUARDS;
                    case MasterKeyItems _ when MasterKeyItems.withdraws(before, wanted) -> Act.DISABLE_MASTER_KEY;
                    case BucketItems _
                    when wanted.number(BucketItems.WINDOW) < before.number(BucketItems.WINDOW) -> Act.SHORTEN_WINDOW;
                    default -> null;
                };
    }

    /**
     * Changes of ordinary identities are free. So the other site must count the item as an operator's too, and all that becomes an operator's here must be as
     * that site knows it.
     */
    private boolean isCheckedThere(boolean wasOfOperator, Item theirs, ItemFields wanted)
            throws PairException, RefusedException, RequestException {
        Map<String, ItemFields> gained = new HashMap<>();
        operators.addBelongings(theirs.name(), wanted, gained);
        gained.keySet().removeAll(ourOperators());
        if (!wasOfOperator) {
            gained.put(theirs.name(), wanted);
        }
        return theirOperators.containsKey(theirs.name())
                && gained.entrySet().stream()
                        .allMatch(
                                one -> Item.of(one.getKey(), one.getValue()).equals(theirOperators.get(one.getKey())));
    }

    /** @param change is the same for a repeated offer, which raises no second alarm */
    private void alarm(Act act, String subject, String change) throws RequestException {
        String call = "pair-" + UUID.nameUUIDFromBytes((pairing + change).getBytes(StandardCharsets.UTF_8));
        Weakenings weakenings = dependencies.safeguards().weakenings();
        if (rule.alarms()
                && weakenings.all().stream().noneMatch(known -> known.call().equals(call))) {
            weakenings.add(new Weakenings.Weakening(
                    call,
                    act,
                    subject,
                    AccessKey.PAIR_KEY,
                    "",
                    dependencies.clock().millis()));
        }
    }

    /** If both sites have set a password, the sessions that the losing one has begun must not outlast it, because the user may become an operator. */
    Item endingLostSessions(Item ours, Item merged) {
        Item.Part lost = ours.part("password");
        Item.Part won = merged.part("password");
        Item.Part sessions = merged.part("sessions");
        String epoch = ours.part("sessions").value();
        if (!binds(rule)
                || epoch == null
                || sessions.value() == null
                || lost.version() != won.version()
                || Objects.equals(lost.value(), won.value())) {
            return merged;
        }
        Map<String, Item.Part> fields = new HashMap<>(merged.parts());
        fields.put(
                "sessions",
                new Item.Part(
                        sessions.version() + 1,
                        Long.toString(Math.max(Long.parseLong(epoch), Long.parseLong(sessions.value())) + 1),
                        0));
        return new Item(merged.name(), fields);
    }
}
