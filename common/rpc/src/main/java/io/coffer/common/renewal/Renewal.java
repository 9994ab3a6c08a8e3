package io.coffer.common.renewal;

import static com.google.common.base.Preconditions.checkState;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.value.SystemGroupCalls;
import io.coffer.proto.rpc.RenewalMessages;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The last renewal, as the named value {@code renewal} has it. It has no secret, and decides nothing about trust: until the step
 * {@link RenewalStep#DISTRUST} is over, a holder of the former authority can write it.
 *
 * @param driver the metaserver that has the new secrets and leads through the steps
 * @param driverAddress empty in a single-node deployment
 * @param step the step that is under way
 * @param problem the reason why the step cannot end; empty if it only takes time
 * @param secretsRenewedMillis the end of the last renewal of all secrets, which may be an earlier one; 0 if there was none
 */
public record Renewal(
        UUID id,
        Scope scope,
        NodeId driver,
        String driverAddress,
        List<Member> members,
        RenewalStep step,
        String problem,
        long begunMillis,
        long stepMillis,
        long secretsRenewedMillis) {

    private static final String FAILED = "it has failed, and must be begun again: ";

    public Renewal {
        members = List.copyOf(members);
    }

    /** The secrets that a renewal replaces. The names are stored. */
    public enum Scope {
        /** All secrets of a cluster. */
        CLUSTER(RenewalStep.values()),

        /** Only the certificate authority, because it expires. */
        AUTHORITY(
                RenewalStep.TRUST,
                RenewalStep.PRESENT,
                RenewalStep.RECONNECT,
                RenewalStep.DISTRUST,
                RenewalStep.STORE_AUTHORITY,
                RenewalStep.DONE),

        /** All secrets of a single node, which has no authority and no backup on its data disks. */
        SINGLE_NODE(
                RenewalStep.PREPARED,
                RenewalStep.USE_KEY,
                RenewalStep.CREDENTIALS,
                RenewalStep.MASTER_KEYS,
                RenewalStep.RESEAL,
                RenewalStep.DONE);

        private final List<RenewalStep> steps;

        Scope(RenewalStep... steps) {
            this.steps = List.of(steps);
        }

        public List<RenewalStep> steps() {
            return steps;
        }
    }

    /**
     * A trusted node.
     *
     * @param from the name or address from which it must call the driver
     * @param fingerprint that of its new key, which the node also logs; empty before it has one
     * @param awaited whether the present step waits for it
     */
    public record Member(NodeId node, String from, String fingerprint, boolean awaited) {
        public static Member trusted(NodeId node, String from) {
            return new Member(node, from, "", false);
        }

        RenewalMessages.RenewalMember toMessage() {
            return RenewalMessages.RenewalMember.newBuilder()
                    .setNode(IdCodec.encode(node))
                    .setFrom(from)
                    .setFingerprint(fingerprint)
                    .setAwaited(awaited)
                    .build();
        }

        public static Member fromMessage(RenewalMessages.RenewalMember message) {
            return new Member(
                    IdCodec.node(message.getNode()), message.getFrom(), message.getFingerprint(), message.getAwaited());
        }
    }

    public static <X extends Exception> NamedValue<Optional<Renewal>, X> stored(SystemGroupCalls<X> calls) {
        return new NamedValue<>(
                calls,
                ValueNames.RENEWAL,
                Optional.empty(),
                Renewal::decodeIfIntact,
                value -> value.map(Renewal::encode).orElse(ByteBuffer.allocate(0)));
    }

    /** Whether the store is between its former secrets and new ones. A prepared renewal has a problem only if it has replaced an unfinished one. */
    public boolean isRunning() {
        return step == RenewalStep.PREPARED ? !problem.isEmpty() : step != RenewalStep.DONE;
    }

    /** Whether this renewal has failed permanently, so that a new renewal must be started. */
    public boolean hasFailed() {
        return problem.startsWith(FAILED);
    }

    public Renewal failed(String why) {
        return with(members, FAILED + why);
    }

    /** Whether stolen credentials may still work, so that no join, outside backup or new recovery key may give the new secrets away. */
    public boolean withholdsSecrets() {
        return isRunning() && !step.isAfter(RenewalStep.CREDENTIALS);
    }

    public boolean trusts(NodeId node) {
        return member(node).isPresent();
    }

    public Optional<Member> member(NodeId node) {
        return members.stream().filter(member -> member.node.equals(node)).findFirst();
    }

    /** The value at the start of the following step. */
    public Renewal advanced(long nowMillis) {
        checkState(step != RenewalStep.DONE, "the renewal has finished");
        RenewalStep next = scope.steps.get(scope.steps.indexOf(step) + 1);
        long renewed = next == RenewalStep.DONE && scope != Scope.AUTHORITY ? nowMillis : secretsRenewedMillis;
        return new Renewal(id, scope, driver, driverAddress, members, next, "", begunMillis, nowMillis, renewed);
    }

    /** The value without this renewal, which keeps only the time of the last complete one; empty if there was none. */
    public Optional<Renewal> dropped() {
        long last = secretsRenewedMillis;
        Scope kind = scope == Scope.SINGLE_NODE ? scope : Scope.CLUSTER;
        return Optional.of(new Renewal(
                        new UUID(0, 0), kind, driver, "", List.of(), RenewalStep.DONE, "", last, last, last))
                .filter(_ -> last != 0);
    }

    public Renewal with(List<Member> now, String obstacle) {
        return new Renewal(
                id, scope, driver, driverAddress, now, step, obstacle, begunMillis, stepMillis, secretsRenewedMillis);
    }

    public ByteBuffer encode() {
        return ByteBuffer.wrap(toMessage().toByteArray());
    }

    public RenewalMessages.Renewal toMessage() {
        RenewalMessages.Renewal.Builder message = RenewalMessages.Renewal.newBuilder()
                .setId(IdCodec.encode(id))
                .setScope(scope.name())
                .setDriver(IdCodec.encode(driver))
                .setDriverAddress(driverAddress)
                .setStep(step.name())
                .setProblem(problem)
                .setBegunMillis(begunMillis)
                .setStepMillis(stepMillis)
                .setSecretsRenewedMillis(secretsRenewedMillis);
        members.forEach(member -> message.addMembers(member.toMessage()));
        return message.build();
    }

    /**
     * Decodes a stored renewal; empty if it is malformed, so that an intruder cannot block the next renewal by storing
     * an unreadable value.
     */
    public static Optional<Renewal> decodeIfIntact(ByteBuffer bytes) {
        try {
            return Optional.of(decode(bytes));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    public static Renewal decode(ByteBuffer bytes) {
        try {
            return fromMessage(RenewalMessages.Renewal.parseFrom(ByteString.copyFrom(bytes.duplicate())));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("the stored renewal is damaged", e);
        }
    }

    public static Renewal fromMessage(RenewalMessages.Renewal message) {
        return new Renewal(
                IdCodec.uuid(message.getId()),
                Scope.valueOf(message.getScope()),
                IdCodec.node(message.getDriver()),
                message.getDriverAddress(),
                message.getMembersList().stream().map(Member::fromMessage).toList(),
                RenewalStep.valueOf(message.getStep()),
                message.getProblem(),
                message.getBegunMillis(),
                message.getStepMillis(),
                message.getSecretsRenewedMillis());
    }
}
