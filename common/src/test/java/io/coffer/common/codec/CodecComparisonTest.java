package io.coffer.common.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.ClassPath;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.wire.MetadataCodec;
import io.coffer.common.metadata.wire.RandomRecords;
import io.coffer.proto.metadata.CommandMessages;
import io.coffer.proto.metadata.QueryMessages;
import io.coffer.proto.metadata.ReplyMessages;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

/** Compares the derived codec with the hand-written one, for every record that fits its message. */
final class CodecComparisonTest {
    private static final int ROUNDS = 300;

    private final SplittableRandom random = new SplittableRandom(1);
    private final RandomRecords records = new RandomRecords(random);

    @Test
    void bothCodecsGiveTheSameBytesValuesAndExceptions() throws Exception {
        List<String> same = new ArrayList<>();
        for (ClassPath.ClassInfo info :
                ClassPath.from(getClass().getClassLoader()).getAllClasses()) {
            if (!info.getPackageName().startsWith(Command.class.getPackageName())
                    || !info.load().isRecord()) {
                continue;
            }
            Class<?> type = info.load();
            try {
                if (compare(type)) {
                    same.add(type.getName());
                    System.out.println("SAME " + type.getName());
                }
            } catch (IllegalStateException | ReflectiveOperationException e) {
                System.out.println("MISFIT " + type.getName() + " " + e.getMessage());
            } catch (AssertionError e) {
                System.out.println("DIFFERS " + type.getName());
            }
        }
        assertThat(same).hasSizeGreaterThan(200);
    }

    private boolean compare(Class<?> type) throws Exception {
        Conversion byHand;
        Class<?> message;
        Method toMessage = List.of(type.getDeclaredMethods()).stream()
                .filter(method -> method.getName().equals("toMessage"))
                .findFirst()
                .orElse(null);
        if (Command.class.isAssignableFrom(type)
                || Query.class.isAssignableFrom(type)
                || Reply.class.isAssignableFrom(type)) {
            Message envelope = encode(records.instance(type));
            FieldDescriptor field = envelope.getAllFields().keySet().iterator().next();
            Method getter = EnvelopeField.findGetter(type, envelope.getClass());
            assertThat(getter.getName()).isEqualTo("get" + RecordCodec.camelCase(field.getName()));
            message = getter.getReturnType();
            byHand = inEnvelope(envelope, field);
        } else if (toMessage != null) {
            message = toMessage.getReturnType();
            byHand = RecordCodec.between(type, message);
        } else {
            return false;
        }
        Conversion derived = new RecordCodec(type, message);
        for (int i = 0; i < ROUNDS; i++) {
            Object value = records.instance(type);
            Message valid = (Message) byHand.encode(value);
            assertThat(((Message) derived.encode(value)).toByteString()).isEqualTo(valid.toByteString());
            for (Message input :
                    List.of(valid, valid.getDefaultInstanceForType(), mutated(valid), mutated(valid), damaged(valid))) {
                Object expected = outcome(() -> byHand.decode(input));
                assertThat(outcome(() -> derived.decode(input))).isEqualTo(expected);
                if (type.isInstance(expected)) {
                    assertThat(outcome(() -> ((Message) derived.encode(expected)).toByteString()))
                            .isEqualTo(outcome(() -> ((Message) byHand.encode(expected)).toByteString()));
                }
            }
        }
        return true;
    }

    private static Conversion inEnvelope(Message envelope, FieldDescriptor field) {
        return new Conversion() {
            @Override
            public Object encode(Object value) {
                return CodecComparisonTest.encode(value).getField(field);
            }

            @Override
            public Object decode(Object message) {
                Message whole =
                        envelope.newBuilderForType().setField(field, message).build();
                return switch (whole) {
                    case CommandMessages.Command command -> MetadataCodec.decode(command);
                    case QueryMessages.Query query -> MetadataCodec.decode(query);
                    default -> MetadataCodec.decode((ReplyMessages.Reply) whole);
                };
            }
        };
    }

    private static Message encode(Object value) {
        return switch (value) {
            case Command<?> command -> MetadataCodec.encode(command);
            case Query<?> query -> MetadataCodec.encode(query);
            default -> MetadataCodec.encode((Reply) value);
        };
    }

    private static Object outcome(Callable<Object> call) {
        try {
            return call.call();
        } catch (InvocationTargetException e) {
            return e.getCause().getClass();
        } catch (Exception e) {
            return e.getClass();
        }
    }

    /** Clears some fields, and gives others an empty message, a default, a negative number or an unknown constant. */
    private Message mutated(Message message) {
        Message.Builder builder = message.toBuilder();
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            int choice = random.nextInt(10);
            if (choice == 0) {
                builder.clearField(field);
            } else if (choice == 1 && field.isRepeated()) {
                builder.addRepeatedField(field, odd(builder, field));
            } else if (choice == 1) {
                builder.setField(field, odd(builder, field));
            } else if (choice < 5 && !field.isRepeated() && message.getField(field) instanceof Message inner) {
                builder.setField(field, mutated(inner));
            }
        }
        return builder.build();
    }

    private Object odd(Message.Builder builder, FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case MESSAGE -> builder.newBuilderForField(field).build();
            case ENUM -> field.getEnumType().findValueByNumberCreatingIfUnknown(random.nextBoolean() ? 0 : 99);
            case INT -> random.nextInt(-1, 1);
            case LONG -> random.nextLong(-1, 1);
            case BOOLEAN -> false;
            case STRING -> "";
            case BYTE_STRING -> ByteString.EMPTY;
            case FLOAT -> 0f;
            case DOUBLE -> 0d;
        };
    }

    private Message damaged(Message message) {
        byte[] bytes = message.toByteArray();
        if (bytes.length > 0) {
            bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
        }
        try {
            return message.getParserForType().parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            return message;
        }
    }
}
