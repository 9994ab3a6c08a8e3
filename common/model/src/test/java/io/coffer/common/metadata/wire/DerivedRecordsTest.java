package io.coffer.common.metadata.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.CaseFormat;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.coffer.common.cluster.RepairReport;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.cluster.JoinToken;
import io.coffer.common.metadata.encryption.KeyRewrap;
import io.coffer.common.metadata.recovery.WindowState;
import io.coffer.proto.metadata.CommandMessages;
import io.coffer.proto.metadata.KeyMessages;
import io.coffer.proto.metadata.QueryMessages;
import io.coffer.proto.metadata.RecoveryMessages;
import io.coffer.proto.metadata.ReplyMessages;
import io.coffer.proto.metadata.ValueMessages;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Names decide the bytes of a derived codec. {@code MessagesFormatTest} fixes the names of the fields, so a renamed record or component finds no
 * partner. Two exchanged names would still find partners, so whatever could be mistaken must stand in the order of the field numbers.
 */
final class DerivedRecordsTest {
    /** The one record whose components are in another order than its fields. Naming them here fixes that order. */
    private static final String OUT_OF_ORDER = "DueExtents[fromMillis, nowMillis, limit]";

    private static final RandomRecords RECORDS = new RandomRecords(new SplittableRandom(1));

    /** The field of the envelope for each record without its own {@code writeTo}. */
    private static final Map<Class<?>, FieldDescriptor> DERIVED = new LinkedHashMap<>();

    @BeforeAll
    static void buildEveryCodec() {
        for (Class<?> kind : List.of(Command.class, Query.class, Reply.class)) {
            for (Class<?> type : RandomRecords.leaves(kind)) {
                if (!declares(type, "writeTo")) {
                    Message envelope = encode(RECORDS.instance(type));
                    DERIVED.put(
                            type, envelope.getAllFields().keySet().iterator().next());
                }
            }
        }
        assertThat(DERIVED).hasSizeGreaterThan(150);
    }

    @Test
    void everyRecordIsFoundByItsField() {
        for (Class<?> type : DERIVED.keySet()) {
            Object value = RECORDS.instance(type);
            assertThat(decode(encode(value))).isEqualTo(value);
        }
    }

    @Test
    void componentsOfOneTypeAreInTheOrderOfTheirFields() {
        Set<String> outOfOrder = new TreeSet<>();
        DERIVED.forEach((type, field) -> checkComponents(type, field.getMessageType(), outOfOrder));
        checkRecord(JoinToken.class, ValueMessages.JoinToken.getDescriptor(), outOfOrder);
        checkRecord(KeyRewrap.class, KeyMessages.KeyRewrap.getDescriptor(), outOfOrder);
        checkRecord(RepairReport.class, RepairReport.IDLE.toMessage().getDescriptorForType(), outOfOrder);
        checkRecord(WindowState.class, RecoveryMessages.WindowState.getDescriptor(), outOfOrder);
        assertThat(outOfOrder)
                .as(
                        "Exchanging two names changes the bytes. Put a new component after those with the same type of field")
                .containsExactly(OUT_OF_ORDER);
    }

    @Test
    void recordsWithTheSameComponentsAreInTheOrderOfTheirFields() {
        Set<String> outOfOrder = new TreeSet<>();
        for (Class<?> family : DERIVED.keySet().stream()
                .map(Class::getEnclosingClass)
                .filter(family -> family != null && family.isSealed())
                .distinct()
                .toList()) {
            Map<List<String>, List<Class<?>>> alike = new HashMap<>();
            // The compiler lists them in the order of the source.
            for (Class<?> type : family.getPermittedSubclasses()) {
                if (DERIVED.containsKey(type)) {
                    alike.computeIfAbsent(componentNames(type), _ -> new ArrayList<>())
                            .add(type);
                }
            }
            for (List<Class<?>> types : alike.values()) {
                if (!ascends(types.stream().map(DERIVED::get).toList())) {
                    outOfOrder.add(
                            types.stream().map(Class::getSimpleName).toList().toString());
                }
            }
        }
        assertThat(outOfOrder)
                .as("Exchanging two names changes the bytes. Put a new record after those with the same components")
                .isEmpty();
    }

    private static void checkComponents(Class<?> type, Descriptor message, Set<String> outOfOrder) {
        if (!declares(type, "toMessage") && !message.getName().equals("Id128")) {
            checkRecord(type, message, outOfOrder);
        }
    }

    private static void checkRecord(Class<?> type, Descriptor message, Set<String> outOfOrder) {
        Map<Object, List<FieldDescriptor>> alike = new HashMap<>();
        for (RecordComponent component : type.getRecordComponents()) {
            FieldDescriptor field = message.findFieldByName(
                    CaseFormat.LOWER_CAMEL.to(CaseFormat.LOWER_UNDERSCORE, component.getName()));
            boolean nested = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
            Object fieldType = List.of(field.isRepeated(), nested ? field.getMessageType() : field.getJavaType());
            alike.computeIfAbsent(fieldType, _ -> new ArrayList<>()).add(field);
            if (nested) {
                Type inner = component.getGenericType() instanceof ParameterizedType list
                        ? list.getActualTypeArguments()[0]
                        : component.getType();
                checkComponents((Class<?>) inner, field.getMessageType(), outOfOrder);
            }
        }
        if (!alike.values().stream().allMatch(DerivedRecordsTest::ascends)) {
            outOfOrder.add(type.getSimpleName() + componentNames(type));
        }
    }

    private static boolean ascends(List<FieldDescriptor> fields) {
        List<Integer> numbers = fields.stream().map(FieldDescriptor::getNumber).toList();
        return numbers.equals(numbers.stream().sorted().toList());
    }

    private static List<String> componentNames(Class<?> type) {
        return Arrays.stream(type.getRecordComponents())
                .map(RecordComponent::getName)
                .toList();
    }

    private static boolean declares(Class<?> type, String method) {
        return Arrays.stream(type.getDeclaredMethods())
                .anyMatch(declared -> declared.getName().equals(method));
    }

    private static Message encode(Object value) {
        return switch (value) {
            case Command<?> command -> MetadataCodec.encode(command);
            case Query<?> query -> MetadataCodec.encode(query);
            default -> MetadataCodec.encode((Reply) value);
        };
    }

    private static Object decode(Message envelope) {
        return switch (envelope) {
            case CommandMessages.Command command -> MetadataCodec.decode(command);
            case QueryMessages.Query query -> MetadataCodec.decode(query);
            default -> MetadataCodec.decode((ReplyMessages.Reply) envelope);
        };
    }
}
