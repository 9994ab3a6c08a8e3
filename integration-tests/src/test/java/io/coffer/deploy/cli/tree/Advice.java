package io.coffer.deploy.cli.tree;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/** Finds the command lines of {@code coffer} that a text or a source file recommends. */
final class Advice {
    /** Stands for text that the program computes, or that the writer has left out. */
    static final String UNKNOWN = "…";

    /** Ends a command to which the console appends any number of words. */
    static final String MORE = "……";

    private static final String PROGRAM = "(?:sudo )?(?:\\./)?coffer ";

    /** A command in quotes, in the markup for code, or at the beginning of a line or of a shell's command. */
    private static final Pattern COMMAND = Pattern.compile(String.join(
            "|",
            "'" + PROGRAM + "([^'\\n]*)",
            "`" + PROGRAM + "([^`\\n]*)",
            "\"" + PROGRAM + "([^\"\\n]*)",
            "\\{@code " + PROGRAM + "([^}\\n]*)",
            "<code>" + PROGRAM + "([^<\\n]*)",
            "(?:^[ $]*|^\\s+[\\w-]+[#$] |\\$\\(|[|&;] |\\bdo |\\bthen )(?:[A-Z_]+=\\S* )*" + PROGRAM + "(.*)"));

    private static final Pattern COMPUTED = Pattern.compile(
            "%(\\d\\$)?[sd]|\\{\\w*}|\\$\\{[^}]*}+|\\{\\{.*?}}|\\$\\([^()]*\\)|\\$\\w+|<[\\w -]+>|\\.\\.\\.");
    private static final Pattern WORD = Pattern.compile("(?:'[^']*'|\"[^\"]*\"|[^\\s'\"|;&<>)])+|\\S");

    private static final Pattern SHELL_CALL =
            Pattern.compile("shell\\(\\s*\"(coffer [^\"]*)\",((?:[^()]++|\\((?:[^()]++|\\([^()]*\\))*+\\))*+)\\)");
    private static final Pattern OPTION = Pattern.compile("[\"`](--[a-z][\\w-]*)");

    private Advice() {}

    /** Rewrites each call of the console's function {@code shell} as a command with all the options that the call can add. */
    static String withShellCalls(String source) {
        return SHELL_CALL.matcher(source).replaceAll(call -> {
            String options = OPTION.matcher(call.group(2))
                    .results()
                    .map(option -> "'%s %s %s %s'".formatted(call.group(1), UNKNOWN, option.group(1), MORE))
                    .collect(Collectors.joining());
            return Matcher.quoteReplacement("'%s %s'%s".formatted(call.group(1), MORE, options));
        });
    }

    /** The words after {@code coffer} of each command, as a shell would pass them. */
    static List<List<String>> inText(String text) {
        List<List<String>> commands = new ArrayList<>();
        text.replace("\\\n", " ")
                .lines()
                .filter(line -> line.contains("coffer "))
                .flatMap(line -> COMMAND.matcher(line).results())
                .forEach(found -> {
                    for (int group = 1; group <= found.groupCount(); group++) {
                        if (found.group(group) != null) {
                            commands.add(words(found.group(group)));
                            commands.addAll(inText("x" + found.group(group)));
                        }
                    }
                });
        return commands;
    }

    private static List<String> words(String line) {
        List<String> words = new ArrayList<>();
        String plain = COMPUTED.matcher(line).replaceAll(UNKNOWN).replace(" 2>", " >");
        for (MatchResult word : WORD.matcher(plain).results().toList()) {
            if (word.group().matches("[|;&<>)'\"]|[#(].*")) {
                break;
            }
            words.add(word.group().replaceAll("^\\[(?=-)|]…?$", "").replaceAll("'([^']*)'|\"([^\"]*)\"", "$1$2"));
        }
        return words;
    }

    /** The strings of each Java file as lines, followed by its Javadoc, which describes settings and alarms. */
    static Map<Path, String> textsOfJava(List<Path> sources) throws IOException {
        Map<Path, String> texts = new HashMap<>();
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            JavacTask task = (JavacTask)
                    compiler.getTask(null, files, null, null, null, files.getJavaFileObjectsFromPaths(sources));
            for (CompilationUnitTree unit : task.parse()) {
                Path file = files.asPath(unit.getSourceFile());
                Strings strings = new Strings();
                strings.scan(unit, null);
                Files.readString(file)
                        .lines()
                        .filter(line -> line.strip().matches("/?\\*.*"))
                        .forEach(strings.texts::add);
                texts.put(file, String.join("\n", strings.texts));
            }
        }
        return texts;
    }

    /** Collects strings, with concatenations joined and the file's constants filled in. */
    private static final class Strings extends TreeScanner<@Nullable Void, @Nullable Void> {
        final List<String> texts = new ArrayList<>();
        private final Map<String, String> constants = new HashMap<>();

        @Override
        public @Nullable Void visitVariable(VariableTree variable, @Nullable Void nothing) {
            if (variable.getModifiers().getFlags().contains(Modifier.STATIC) && variable.getInitializer() != null) {
                constants.put(variable.getName().toString(), text(variable.getInitializer()));
            }
            return super.visitVariable(variable, nothing);
        }

        @Override
        public @Nullable Void visitLiteral(LiteralTree literal, @Nullable Void nothing) {
            texts.add(text(literal));
            return null;
        }

        @Override
        public @Nullable Void visitBinary(BinaryTree binary, @Nullable Void nothing) {
            if (binary.getKind() != Tree.Kind.PLUS) {
                return super.visitBinary(binary, nothing);
            }
            texts.add(text(binary));
            return null;
        }

        private String text(ExpressionTree expression) {
            return switch (expression) {
                case LiteralTree literal -> String.valueOf(literal.getValue());
                case IdentifierTree name ->
                    constants.getOrDefault(name.getName().toString(), UNKNOWN);
                case BinaryTree sum
                when sum.getKind() == Tree.Kind.PLUS -> text(sum.getLeftOperand()) + text(sum.getRightOperand());
                default -> {
                    scan(expression, null);
                    yield UNKNOWN;
                }
            };
        }
    }
}
