package io.coffer.deploy.cli.admin.shared;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.client.CodeOption;
import io.coffer.deploy.cli.admin.client.CodeSessions;
import io.coffer.deploy.cli.admin.client.Connection;
import io.coffer.deploy.cli.admin.client.Terminal;
import io.coffer.deploy.cli.shared.Progress;
import io.coffer.deploy.client.Answers;
import io.coffer.deploy.client.StoreClient;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** One run of {@code coffer admin} as its commands see it: the store that they call, the terminal at which they ask, and their output. */
public abstract class Invocation {
    @Spec
    protected CommandSpec spec;

    @Mixin
    private Connection connection;

    @Option(names = "--json", scope = ScopeType.INHERIT, description = "Print JSON.")
    private boolean json;

    @Mixin
    private CodeOption code = new CodeOption();

    private @Nullable CodeSessions sessions;
    private @Nullable Progress progress;
    private Terminal terminal = Terminal.NONE;
    private BackupHost backupHost = BackupHost.NONE;

    protected Invocation(Connection connection) {
        this.connection = connection;
    }

    /** An invocation with further variables, which shares the terminal and the session of an earlier one. */
    protected Invocation(Invocation earlier, Map<String, String> variables) {
        this(earlier.connection.with(variables));
        terminal = earlier.terminal;
        backupHost = earlier.backupHost;
        sessions = earlier.sessions;
    }

    /** Runs another command with the same address, key and session. */
    public abstract void run(Map<String, String> variables, List<String> words) throws AdminFailure;

    public Connection connection() {
        return connection;
    }

    /** A client for one command; the caller closes it. */
    public AdminClient client() throws AdminFailure {
        return new AdminClient(target(AdminClient.REGION));
    }

    /** The admin address with the caller's key. */
    public StoreClient.Target target(String region) throws AdminFailure {
        StoreClient.Target key = connection.ownKey(region);
        return key.with(sessions(key));
    }

    /** Signs all further calls with this key instead of the caller's. */
    public void signWith(StoreClient.Target key) {
        connection.follow(connection, key);
        sessions = null;
    }

    public CodeSessions sessions() throws AdminFailure {
        return sessions(connection.ownKey(AdminClient.REGION));
    }

    private CodeSessions sessions(StoreClient.Target key) {
        if (sessions == null) {
            sessions = new CodeSessions(key, code.over(connection.environment()), new Terminal() {
                @Override
                public boolean isPresent() {
                    return terminal.isPresent();
                }

                @Override
                public String ask(String prompt) {
                    progress("");
                    return terminal.ask(prompt);
                }
            });
        }
        return sessions;
    }

    protected void setBackupHost(BackupHost host) {
        backupHost = host;
    }

    /** Prepares backup directories on this host, but only if the command manages this host's own cluster. */
    public BackupHost backupHost() {
        return connection.usesHostDefaults() ? backupHost : BackupHost.NONE;
    }

    public void askAt(Terminal terminal) {
        this.terminal = terminal;
    }

    public Terminal terminal() {
        return terminal;
    }

    public boolean printsJson() {
        return json;
    }

    /** Shows how far the command is, until the next call or the next output. */
    public void progress(String text) {
        if (progress == null) {
            if (text.isEmpty()) {
                return;
            }
            progress = new Progress(spec.commandLine().getErr());
        }
        progress.show(text);
    }

    /** Prints a document: as JSON, or line by line. */
    public void print(JsonNode document) {
        write(json ? document.toString() + '\n' : Table.of(document));
    }

    /** Prints a document that the command has put together: as JSON, or line by line. */
    public void print(Record document) {
        print(JsonMapper.shared().<JsonNode>valueToTree(document));
    }

    /** Prints a document: as JSON, or line by line without its lists, followed by a table of these rows if there are any. */
    public <T extends Record> void print(JsonNode document, List<T> rows, Columns<T> columns) {
        if (json) {
            print(document);
        } else {
            write(Table.of(document.deepCopy().asObject().removeIf(JsonNode::isArray))
                    + (rows.isEmpty() ? "" : '\n' + columns.format(rows)));
        }
    }

    /** Prints a list: as the API has sent it, or as a table. */
    public <T extends Record> void print(JsonNode items, Columns<T> columns) {
        write(json ? items.toString() + '\n' : columns.format(columns.read(items)));
    }

    /** Prints a document: as the API has sent it, or line by line, followed by the tables of its lists of records. */
    public <T extends Record> void print(JsonNode document, Class<T> type, Function<T, String> tables) {
        write(
                json
                        ? document.toString() + '\n'
                        : Table.withoutTables(document, type) + tables.apply(Answers.read(type, document)));
    }

    /** Prints a line as it is. */
    public void print(String line) {
        write(line + '\n');
    }

    /** Prints a document: as JSON, or line by line without the members that are empty texts. */
    public void printWithoutEmptyTexts(ObjectNode document) {
        print(
                json
                        ? document
                        : document.deepCopy()
                                .removeIf(value ->
                                        value.isString() && value.asString().isEmpty()));
    }

    /** Writes to standard error, so that it also appears beside JSON. */
    public void warn(String warning) {
        printError("coffer: warning: " + warning);
    }

    /** Confirms a success to a person at a terminal. A script gets no output, since it may take any for a failure. */
    public void reassure(String sentence) {
        if (terminal.isPresent()) {
            note(sentence);
        }
    }

    /** A sentence for a person. It goes to standard error, and is left out beside JSON. */
    public void note(String sentence) {
        if (!json) {
            printError(sentence);
        }
    }

    private void printError(String line) {
        progress("");
        PrintWriter err = spec.commandLine().getErr();
        err.println(line);
        err.flush();
    }

    public void write(String text) {
        progress("");
        PrintWriter out = spec.commandLine().getOut();
        out.print(text);
        out.flush();
    }
}
