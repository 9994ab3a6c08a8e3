package io.coffer.gateway.access.safeguard;

import io.coffer.common.metadata.ValueNames;
import io.coffer.gateway.core.audit.Redaction;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.ArrayList;
import java.util.List;

/** The protected acts that were done lately, for their alarm. An act is entered before it begins, so that no failure hides it. Thread-safe; blocks. */
public final class Weakenings {

    /** Each kind of act has its own room, so a flood of one hides no other. */
    private static final int MAX_OF_AN_ACT = 10;

    private static final int MAX_TEXT = 200;

    private final JsonValue<Book> stored;

    /**
     * @param call the id of the call, which the audit log has too
     * @param by an ARN
     * @param approval the id of the request that allowed it; empty if it needed none
     */
    public record Weakening(String call, Act act, String subject, String by, String approval, long millis) {}

    record Book(List<Weakening> acts) {}

    Weakenings(MetadataService metadata) {
        stored = new JsonValue<>(metadata, ValueNames.WEAKENINGS, Book.class, new Book(List.of()));
    }

    /** The oldest first. */
    public List<Weakening> all() throws RequestException {
        return stored.read().acts();
    }

    public void add(Weakening done) throws RequestException {
        Weakening cut = new Weakening(
                done.call,
                done.act,
                Redaction.forLog(done.subject, MAX_TEXT),
                Redaction.forLog(done.by, MAX_TEXT),
                done.approval,
                done.millis);
        stored.update(book -> {
            List<Weakening> all = new ArrayList<>(book.acts());
            List<Weakening> same =
                    all.stream().filter(one -> one.act == done.act).toList();
            if (same.size() >= MAX_OF_AN_ACT) {
                all.remove(same.getFirst());
            }
            all.add(cut);
            return new Book(List.copyOf(all));
        });
    }

    void withdraw(String call) throws RequestException {
        stored.update(book -> new Book(
                book.acts().stream().filter(one -> !one.call.equals(call)).toList()));
    }
}
