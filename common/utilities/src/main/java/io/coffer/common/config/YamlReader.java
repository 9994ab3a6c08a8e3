package io.coffer.common.config;

import io.coffer.common.config.ConfigNode.Mapping;
import io.coffer.common.config.ConfigNode.Nothing;
import io.coffer.common.config.ConfigNode.Scalar;
import io.coffer.common.config.ConfigNode.Sequence;
import io.coffer.common.text.SavedText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLParser;

/** YAML text to nodes. Scalars stay text: what they mean is up to the record they go into. */
final class YamlReader {
    private static final Pattern PLACE = Pattern.compile("\\bline ([0-9]{1,9}), column ");

    /** The tags that say no more than the type of the key does. */
    private static final Pattern PLAIN_TAG = Pattern.compile("tag:yaml\\.org,2002:(str|int|float|bool|null|seq|map)");

    /** The keys whose values no message may quote. */
    private static final Pattern SECRET_KEY = Pattern.compile(".*(secret|secret-key|password|token|headers)");

    private final String name;
    private final YAMLParser parser;

    private YamlReader(String name, YAMLParser parser) {
        this.name = name;
        this.parser = parser;
    }

    static Mapping read(String name, String yaml) throws ConfigException {
        if (yaml.isBlank()) {
            return new Mapping(1, new LinkedHashMap<>());
        }
        try (JsonParser parser = YAMLFactory.builder().build().createParser(ObjectReadContext.empty(), yaml)) {
            return new YamlReader(name, (YAMLParser) parser).document();
        } catch (JacksonException e) {
            throw notYaml(name, yaml, e);
        }
    }

    /**
     * Builds the error for invalid YAML. It also searches the previous line for invisible characters, because they
     * often make the parser fail one line later.
     */
    private static ConfigException notYaml(String name, String yaml, JacksonException e) {
        int number = line(e);
        List<String> lines = yaml.lines().toList();
        for (int candidate = number; candidate >= Math.max(1, number - 1); candidate--) {
            String unseen = candidate > lines.size() ? null : unseen(lines.get(candidate - 1));
            if (unseen != null) {
                return new ConfigException(name + ":" + candidate + ": not YAML: " + unseen);
            }
        }
        return syntaxError(name, number, e.getOriginalMessage());
    }

    /**
     * Turns the parser's message into one line. The message states the context and then the problem, each followed by
     * indented lines with a position and a quotation.
     */
    private static ConfigException syntaxError(String name, int stop, String message) {
        String found = message.lines()
                .filter(line -> !line.isEmpty() && !line.startsWith(" "))
                .reduce("", (_, last) -> last);
        Matcher place = PLACE.matcher(message);
        int start = place.find() ? Integer.parseInt(place.group(1)) : stop;
        int line = stop;
        String cause = found;
        if (found.startsWith("expected ',' or ")) {
            line = start;
            cause = "a '" + (found.startsWith("expected ',' or ']'") ? '[' : '{')
                    + "' of this line is not closed, or its items lack a comma";
        } else if (message.startsWith("while scanning a quoted scalar")) {
            line = start;
            cause = "a quotation mark of this line is not closed";
        } else if (message.startsWith("while scanning a simple key")) {
            line = start;
        } else if (found.startsWith("expected <block end>, but found '<block ")) {
            cause = "the indentation of this line fits none of the lines above";
        } else if (found.startsWith("mapping values are not allowed")) {
            cause = "this line is indented too far, or a value with ': ' lacks quotes";
        } else if (found.startsWith("expected the node content, but found ':'")) {
            cause = "a value that begins with ':', such as the address ::1, needs quotes";
        }
        return new ConfigException(name + ":" + line + ": not YAML: " + cause);
    }

    /**
     * Returns the line at which the parser stopped, which its message names. The exception's own location is that of
     * the last token.
     */
    private static int line(JacksonException e) {
        int line = e.getLocation() == null ? 1 : e.getLocation().getLineNr();
        Matcher place = PLACE.matcher(e.getOriginalMessage());
        while (place.find()) {
            line = Integer.parseInt(place.group(1));
        }
        return line;
    }

    private static @Nullable String unseen(String line) {
        String indent = line.substring(0, line.length() - line.stripLeading().length());
        if (indent.indexOf('\t') >= 0) {
            return "a tab indents this line; YAML takes spaces only";
        }
        String found = SavedText.lookAlike(line, 0, line.length());
        return found == null ? null : found.substring(found.indexOf("column"));
    }

    /**
     * Refuses invalid, invisible and look-alike characters, which would make a key or value differ from the text that
     * its author sees.
     */
    private String plain(String text, int line, boolean key) throws ConfigException {
        String shown =
                !key && SECRET_KEY.matcher(String.valueOf(parser.currentName())).matches()
                        ? "the value"
                        : "'" + text + "'";
        if (text.indexOf(SavedText.NO_CHARACTER) >= 0) {
            throw new ConfigException(
                    name + ":" + line + ": " + shown + " isn't in UTF-8; save the file in this encoding");
        }
        int last = text.length() - 1;
        String unseen = SavedText.lookAlike(text, 0, key ? text.length() : 1);
        if (unseen == null) {
            unseen = SavedText.lookAlike(text, last, text.length());
        }
        if (unseen != null) {
            String what = unseen.substring(unseen.indexOf(" has ") + 5);
            throw new ConfigException(name + ":" + line + ": " + shown + " has " + what + "; type it again");
        }
        return text;
    }

    private Mapping document() throws ConfigException {
        JsonToken first = parser.nextToken();
        if (first == null) {
            return new Mapping(1, new LinkedHashMap<>()); // comments only
        }
        ConfigNode root = node(first);
        if (parser.nextToken() != null) {
            throw new ConfigException(name + ":" + line() + ": more than one document");
        }
        return switch (root) {
            case Mapping mapping -> mapping;
            case Nothing nothing -> new Mapping(nothing.line(), new LinkedHashMap<>());
            case Scalar scalar -> throw notMapping(scalar.line());
            case Sequence sequence -> throw notMapping(sequence.line());
        };
    }

    private ConfigException notMapping(int line) {
        return new ConfigException(name + ":" + line + ": not a list of 'key: value' lines");
    }

    private ConfigNode node(JsonToken token) throws ConfigException {
        int line = line();
        refuseIndirection(line);
        return switch (token) {
            case START_OBJECT -> mapping(line);
            case START_ARRAY -> sequence(line);
            case VALUE_NULL -> new Nothing(line);
            default ->
                parser.getString().equals("~")
                        ? new Nothing(line)
                        : new Scalar(line, plain(parser.getString(), line, false), null);
        };
    }

    /** The parser gives the name of an alias as its value, and drops tags. Neither is quoted here, because it may be a password. */
    private void refuseIndirection(int line) throws ConfigException {
        if (parser.isCurrentAlias()) {
            throw new ConfigException(name + ":" + line
                    + ": YAML aliases are not supported; write the value itself, in quotes if it begins with '*'");
        }
        String tag = parser.getTypeId();
        if (tag != null && !PLAIN_TAG.matcher(tag).matches()) {
            throw new ConfigException(name + ":" + line
                    + ": YAML tags are not supported; write the value itself, in quotes if it begins with '!'");
        }
    }

    private Mapping mapping(int line) throws ConfigException {
        Map<String, ConfigNode> entries = new LinkedHashMap<>();
        Set<String> written = new HashSet<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            int keyLine = line();
            String key = plain(parser.currentName(), keyLine, true);
            if (!written.add(key)) {
                throw twice(key, keyLine);
            }
            put(entries, "", key, node(parser.nextToken()), keyLine);
        }
        return new Mapping(line, entries);
    }

    /** A key with dots, as the manual writes them, stands for nested sections. These merge with the sections of other keys. */
    private void put(Map<String, ConfigNode> entries, String section, String key, ConfigNode value, int line)
            throws ConfigException {
        int dot = key.indexOf('.');
        if (dot > 0) {
            Map<String, ConfigNode> inner = new LinkedHashMap<>();
            put(inner, "", key.substring(dot + 1), value, line);
            put(entries, section, key.substring(0, dot), new Mapping(line, inner), line);
            return;
        }
        ConfigNode earlier = entries.get(key);
        if (earlier == null || (earlier instanceof Nothing && value instanceof Mapping)) {
            entries.put(key, value);
        } else if (earlier instanceof Mapping first && value instanceof Mapping second) {
            for (Map.Entry<String, ConfigNode> entry : second.entries().entrySet()) {
                put(first.entries(), section + key + '.', entry.getKey(), entry.getValue(), line);
            }
        } else if (!(earlier instanceof Mapping && value instanceof Nothing)) {
            throw twice(section + key, line);
        }
    }

    private ConfigException twice(String key, int line) {
        return new ConfigException(name + ":" + line + ": '" + key + "' is there twice");
    }

    private Sequence sequence(int line) throws ConfigException {
        List<ConfigNode> items = new ArrayList<>();
        for (JsonToken token = parser.nextToken(); token != JsonToken.END_ARRAY; token = parser.nextToken()) {
            items.add(node(token));
        }
        return new Sequence(line, items);
    }

    private int line() {
        return parser.currentTokenLocation().getLineNr();
    }
}
