package io.coffer.deploy.cli.tree;

import java.util.ArrayList;
import java.util.List;

/**
 * A command line up to the cursor, split into words as a shell does, but without any expansion.
 *
 * @param words the finished words after the name of the program
 * @param current the word at the cursor, without its quotes
 * @param kept the length of the start of that word which Bash keeps, because it replaces only the text after a word break or an open quote
 * @param inQuotes whether a quote is open at the cursor
 */
record TypedLine(List<String> words, String current, int kept, boolean inQuotes) {
    /** @param breaks Bash's {@code COMP_WORDBREAKS} */
    static TypedLine parse(String line, String breaks) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        boolean begun = false;
        boolean escaped = false;
        char quote = 0;
        int afterBreak = 0;
        int afterQuote = 0;
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (escaped) {
                escaped = false;
                word.append(c == '\n' ? "" : c);
            } else if (c == '\\' && quote != '\'') {
                escaped = true;
            } else if (quote != 0) {
                quote = c == quote ? 0 : quote;
                word.append(quote == 0 ? "" : c);
            } else if (c == '\'' || c == '"') {
                quote = c;
                begun = true;
                afterQuote = word.length();
            } else if (!Character.isWhitespace(c)) {
                word.append(c);
                if (breaks.indexOf(c) >= 0) {
                    // Readline treats '@', unlike other breaks, as a part of the text after it.
                    afterBreak = word.length() - (c == '@' ? 1 : 0);
                }
            } else if (begun || !word.isEmpty()) {
                words.add(word.toString());
                word.setLength(0);
                begun = false;
                afterBreak = 0;
            }
        }
        return new TypedLine(
                words.stream()
                        .dropWhile(first -> first.matches("(?s)\\w+=.*"))
                        .skip(1)
                        .toList(),
                word.toString(),
                quote == 0 ? afterBreak : afterQuote,
                quote != 0);
    }

    /** Bash inserts its completions as they are, whereas Zsh and Fish quote them. Within quotes, a name that could end them or expand is left out. */
    List<String> forBash(List<String> completions) {
        return completions.stream()
                .map(completion -> completion.substring(kept))
                .filter(text -> !inQuotes || !text.matches(".*['\"\\\\$`!].*"))
                .map(text -> inQuotes ? text : text.replaceAll("[\\p{ASCII}&&[^\\w/:=@+,.-]]", "\\\\$0"))
                .toList();
    }
}
