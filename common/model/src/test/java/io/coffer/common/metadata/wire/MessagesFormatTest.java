package io.coffer.common.metadata.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import io.coffer.common.suite.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares the messages that are stored or sent with {@code proto/messages.txt}, which lists every field that there ever was: stored bytes are read by
 * all later releases, and processes of two releases talk to each other during an upgrade.
 */
final class MessagesFormatTest {
    private static final String LIST = "proto/messages.txt";
    private static final String REMOVED = "removed";
    private static final String KEEP =
            " What is stored, and what older processes send, has the old meaning: leave the field as it is, and add one with a new number. If no"
                    + " release has it yet, or only its name is new, change the line in " + LIST + ".";
    private static final String NEW =
            "These are new. Older processes ignore a field that they don't know, and stop at a command that they don't know: where that does harm, write"
                    + " it only from a new version of the cluster on. Describe them in docs/internals/formats, then add these lines to "
                    + LIST
                    + ":\n";

    private static final Pattern PACKAGE = Pattern.compile("option java_package = \"([a-z.]+)\";");
    private static final Pattern CLASS = Pattern.compile("option java_outer_classname = \"(\\w+)\";");

    /** The lines as they are now: what each is about (a message and a number, or a service and a method), and what it says of that. */
    private final Map<String, String> current = new TreeMap<>();

    /** Numbers that nobody can use, written like those of {@link #current}. */
    private final Set<String> reserved = new HashSet<>();

    @Test
    void noFieldThatWasEverUsedChangesItsMeaning() throws Exception {
        Map<String, String> listed = new TreeMap<>();
        for (String line : Files.readAllLines(Sources.root().resolve(LIST))) {
            if (!line.isBlank() && !line.startsWith("#")) {
                String[] words = line.split(" ", 3);
                assertThat(listed.put(words[0] + " " + words[1], words[2]))
                        .as("%s lists %s %s twice", LIST, words[0], words[1])
                        .isNull();
            }
        }
        readMessages();

        List<String> wrong = new ArrayList<>();
        listed.forEach((key, before) -> {
            String now = current.get(key);
            if (before.equals(REMOVED)) {
                if (now != null) {
                    wrong.add(key + " was removed by an earlier release and is used again, for '" + now
                            + "'. Data and processes of that release have the old meaning: take a new number.");
                } else if (!isReserved(key)) {
                    wrong.add(key + " was removed: its number must stay 'reserved' in the .proto file.");
                }
            } else if (now == null) {
                wrong.add(key + " '" + before + "' is gone, or has another number." + KEEP
                        + " If nothing that is stored can have it any more, write its number as 'reserved' into the .proto file, and '"
                        + key + " " + REMOVED + "' into " + LIST + ".");
            } else if (!now.equals(before)) {
                wrong.add(key + " was '" + before + "' and is '" + now + "'." + KEEP);
            }
        });
        String added = current.entrySet().stream()
                .filter(line -> !listed.containsKey(line.getKey()))
                .map(line -> line.getKey() + " " + line.getValue())
                .collect(Collectors.joining("\n"));
        if (!added.isEmpty()) {
            wrong.add(NEW + added);
        }
        if (!wrong.isEmpty()) {
            fail(String.join("\n", wrong));
        }
    }

    private boolean isReserved(String key) {
        String type = key.substring(0, key.indexOf(' '));
        // If the whole message is gone, none of its numbers can be reused by mistake.
        return reserved.contains(key) || current.keySet().stream().noneMatch(other -> other.startsWith(type + " "));
    }

    private void readMessages() throws IOException, ReflectiveOperationException {
        Path sources = Sources.root().resolve("proto/src/main/proto");
        List<Path> files;
        try (Stream<Path> found = Files.walk(sources)) {
            files = found.filter(file -> file.toString().endsWith(".proto")).toList();
        }
        assertThat(files).hasSizeGreaterThan(5);
        for (Path file : files) {
            String text = Files.readString(file);
            String name = find(PACKAGE, text) + "." + find(CLASS, text);
            FileDescriptor descriptor = (FileDescriptor) Objects.requireNonNull(
                    Class.forName(name).getMethod("getDescriptor").invoke(null));
            descriptor.getMessageTypes().forEach(this::add);
            descriptor.getEnumTypes().forEach(this::add);
            descriptor.getServices().forEach(this::add);
        }
    }

    private static String find(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        assertThat(matcher.find()).as(pattern.pattern()).isTrue();
        return matcher.group(1);
    }

    private void add(Descriptor message) {
        for (FieldDescriptor field : message.getFields()) {
            current.put(
                    message.getFullName() + " " + field.getNumber(),
                    label(field) + " " + type(field) + " " + field.getName());
        }
        message.toProto().getReservedRangeList().forEach(range -> {
            for (int number = range.getStart(); number < range.getEnd(); number++) {
                reserved.add(message.getFullName() + " " + number);
            }
        });
        message.getNestedTypes().forEach(this::add);
        message.getEnumTypes().forEach(this::add);
    }

    private static String label(FieldDescriptor field) {
        if (field.isRepeated()) {
            return "repeated";
        }
        return field.getRealContainingOneof() != null
                ? "oneof"
                : field.toProto().getProto3Optional() ? "optional" : "single";
    }

    private static String type(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case MESSAGE -> field.getMessageType().getFullName();
            case ENUM -> field.getEnumType().getFullName();
            default -> field.getType().name().toLowerCase(Locale.ROOT);
        };
    }

    private void add(EnumDescriptor type) {
        type.getValues()
                .forEach(
                        value -> current.put(type.getFullName() + " " + value.getNumber(), "value " + value.getName()));
        type.toProto().getReservedRangeList().forEach(range -> {
            for (int number = range.getStart(); number <= range.getEnd(); number++) {
                reserved.add(type.getFullName() + " " + number);
            }
        });
    }

    private void add(ServiceDescriptor service) {
        for (MethodDescriptor method : service.getMethods()) {
            current.put(
                    service.getFullName() + " " + method.getName(),
                    Stream.of(
                                    "method",
                                    method.isClientStreaming() ? "stream" : "",
                                    method.getInputType().getFullName(),
                                    "returns",
                                    method.isServerStreaming() ? "stream" : "",
                                    method.getOutputType().getFullName())
                            .filter(word -> !word.isEmpty())
                            .collect(Collectors.joining(" ")));
        }
    }
}
