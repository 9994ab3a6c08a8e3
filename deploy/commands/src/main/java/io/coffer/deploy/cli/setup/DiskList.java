package io.coffer.deploy.cli.setup;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.dataformat.yaml.YAMLFactory;

/**
 * Edits a list of paths at the top level of a YAML file, in brackets or with dashes, and leaves every other character as it is. An unusual layout
 * can defeat it, so the caller loads the result, and compares it with the list that it wants.
 */
record DiskList(String key, String text) {
    private record Token(String value, int start, int end) {}

    DiskList with(String path) {
        String item = '"' + path + '"';
        String newline = text.contains("\r\n") ? "\r\n" : "\n";
        List<Token> tokens = tokens();
        if (tokens.isEmpty()) {
            return replace(text.length(), text.length(), newline + key + ": [" + item + "]" + newline);
        }
        Token last = tokens.getLast();
        if (inBrackets(tokens)) {
            return replace(last.end, last.end, (tokens.size() == 1 ? "" : ", ") + item);
        }
        String dash = text.substring(lineStart(last), last.start);
        int end = lineEnd(last);
        return replace(end, end, (text.charAt(end - 1) == '\n' ? "" : newline) + dash + item + newline);
    }

    DiskList without(String path) {
        List<Token> tokens = tokens();
        int index = tokens.stream().map(Token::value).toList().indexOf(path);
        if (index < 1) {
            return this;
        }
        Token item = tokens.get(index);
        if (!inBrackets(tokens)) {
            return replace(lineStart(item), lineEnd(item), "");
        }
        String rest = text.substring(item.end);
        String withoutComma = rest.replaceFirst("^((?:\\s|#.*+)*+), ?", "$1");
        int previous = tokens.get(index - 1).end;
        boolean takesCommaBefore = withoutComma.equals(rest)
                && !text.substring(previous, item.start).contains("#");
        return replace(takesCommaBefore ? previous : item.start, text.length(), withoutComma);
    }

    /** The beginning of the list and then its items; empty if the text has no such list. */
    private List<Token> tokens() {
        List<Token> tokens = new ArrayList<>();
        try (JsonParser parser = YAMLFactory.builder().build().createParser(ObjectReadContext.empty(), text)) {
            while (parser.nextToken() != null) {
                if (parser.streamReadContext().inArray()
                        && parser.streamReadContext()
                                .getParent()
                                .pathAsPointer()
                                .toString()
                                .equals("/" + key)) {
                    tokens.add(new Token(
                            parser.getString(), index(parser.currentTokenLocation()), index(parser.currentLocation())));
                }
            }
            return List.copyOf(tokens);
        } catch (JacksonException e) {
            return List.of();
        }
    }

    private int index(TokenStreamLocation location) {
        return text.offsetByCodePoints(0, (int) location.getCharOffset());
    }

    private boolean inBrackets(List<Token> tokens) {
        return text.startsWith("[", tokens.getFirst().start);
    }

    private int lineStart(Token token) {
        return text.lastIndexOf('\n', token.start) + 1;
    }

    private int lineEnd(Token token) {
        int end = text.indexOf('\n', token.end);
        return end < 0 ? text.length() : end + 1;
    }

    private DiskList replace(int start, int end, String other) {
        return new DiskList(key, text.substring(0, start) + other + text.substring(end));
    }
}
