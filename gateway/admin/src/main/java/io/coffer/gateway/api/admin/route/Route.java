package io.coffer.gateway.api.admin.route;

import io.coffer.common.backup.BackupException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One call of the admin interface. Routing, the check of the caller, the audit event and the OpenAPI document all follow from it.
 *
 * @param name the call's name in the audit log and the OpenAPI document
 * @param pattern the segments behind {@code /v1}; one in braces is a parameter
 * @param changes whether it changes anything; every such call is audited
 * @param takesRevision whether it can be made conditional with an {@link ExpectedRevision}
 */
public record Route(
        String name,
        String method,
        List<String> pattern,
        Access access,
        boolean changes,
        boolean takesRevision,
        String summary,
        List<Field> query,
        List<Field> body,
        Answer answer,
        Operation<?> operation) {
    /** Does the work, and returns the answer; null if there is none. */
    @FunctionalInterface
    public interface Operation<T extends @Nullable Object> {
        T run(AdminRequest request) throws BackupException, AdminException, RefusedException, RequestException;
    }

    /** An operation that never answers anything. */
    @FunctionalInterface
    public interface Action {
        void run(AdminRequest request) throws BackupException, AdminException, RefusedException, RequestException;
    }

    /** The response of a successful call. */
    public record Answer(Shape shape, Class<?> type) {}

    /** How many documents an answer has. */
    public enum Shape {
        NOTHING,
        ONE,
        ONE_OR_NOTHING,
        /** The bytes of an object. */
        BYTES,
        CSV,
        ZIP,
        PAGE
    }

    /** @param request the method and the path behind {@code /v1}, such as {@code POST nodes/{node}/drain} */
    public static Builder route(String name, String request, Access access, String summary) {
        return new Builder(name, request, access, summary);
    }

    /** Whether calls that succeed are audited too. */
    public boolean isAudited() {
        return changes || answer.shape() == Shape.BYTES || answer.shape() == Shape.ZIP;
    }

    public String path() {
        return "/v1/" + String.join("/", pattern);
    }

    /** The names of the path's parameters. */
    public List<String> parameters() {
        return pattern.stream()
                .filter(Route::isParameter)
                .map(segment -> segment.substring(1, segment.length() - 1))
                .toList();
    }

    boolean isAt(List<String> path) {
        if (pattern.size() != path.size()) {
            return false;
        }
        for (int i = 0; i < pattern.size(); i++) {
            if (!isParameter(pattern.get(i)) && !pattern.get(i).equals(path.get(i))) {
                return false;
            }
        }
        return true;
    }

    static boolean isParameter(String segment) {
        return segment.startsWith("{");
    }

    /** Collects what a route takes. Naming its operation ends it. */
    public static final class Builder {
        private final String name;
        private final String method;
        private final List<String> pattern;
        private final Access access;
        private final String summary;
        private final List<Field> query = new ArrayList<>();
        private final List<Field> body = new ArrayList<>();
        private boolean changes;
        private boolean takesRevision;

        private Builder(String name, String request, Access access, String summary) {
            int space = request.indexOf(' ');
            this.name = name;
            this.method = request.substring(0, space);
            this.pattern = List.of(request.substring(space + 1).split("/", -1));
            this.access = access;
            this.summary = summary;
            this.changes = !method.equals("GET");
        }

        /** For a POST that only asks something. */
        public Builder changingNothing() {
            changes = false;
            return this;
        }

        /** For a route that replaces a document. Its operation must compare {@link AdminRequest#expectedRevision}. */
        public Builder takingRevision() {
            takesRevision = true;
            return this;
        }

        public Builder query(Field... parameters) {
            query.addAll(List.of(parameters));
            return this;
        }

        public Builder paged() {
            return query(
                    Field.text("after", "The field next of the previous page."),
                    Field.count("limit", "The maximum number of items on a page, 1 to 1000."));
        }

        public Builder body(Field... members) {
            body.addAll(List.of(members));
            return this;
        }

        public Route does(Action action) {
            Operation<@Nullable Object> operation = request -> {
                action.run(request);
                return null;
            };
            return build(Shape.NOTHING, Void.class, operation);
        }

        public <T> Route answers(Class<T> type, Operation<T> operation) {
            return build(Shape.ONE, type, operation);
        }

        public <T> Route mayAnswer(Class<T> type, Operation<Optional<T>> operation) {
            Operation<@Nullable Object> unwrapped =
                    request -> operation.run(request).orElse(null);
            return build(Shape.ONE_OR_NOTHING, type, unwrapped);
        }

        /** The route changes nothing, but every call of it is audited. */
        public Route downloads(Operation<Download> operation) {
            return build(Shape.BYTES, Download.class, operation);
        }

        /** Every call of the route is audited. */
        public Route archives(Operation<Archive> operation) {
            return build(Shape.ZIP, Archive.class, operation);
        }

        public Route exports(Operation<Csv> operation) {
            return build(Shape.CSV, Csv.class, operation);
        }

        public <T> Route lists(Class<T> type, Operation<Page<T>> operation) {
            return build(Shape.PAGE, type, operation);
        }

        private Route build(Shape shape, Class<?> type, Operation<?> operation) {
            return new Route(
                    name,
                    method,
                    pattern,
                    access,
                    changes,
                    takesRevision,
                    summary,
                    List.copyOf(query),
                    List.copyOf(body),
                    new Answer(shape, type),
                    operation);
        }
    }
}
