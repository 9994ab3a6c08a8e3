package io.coffer.deploy.minio;

import io.coffer.deploy.client.StoreClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Lists the items that an import has taken, and those that it has left out or changed, with the reason. It never holds
 * a secret. Used by one thread.
 */
public final class ImportReport {
    /** @param kind such as "user" or "policy" */
    public record Remark(String kind, String name, String reason) {}

    private final Map<String, Integer> taken = new LinkedHashMap<>();
    private final List<Remark> notTaken = new ArrayList<>();
    private final List<Remark> changed = new ArrayList<>();
    private final Consumer<String> progress;

    /** @param progress gets a line for each item that was taken */
    public ImportReport(Consumer<String> progress) {
        this.progress = progress;
    }

    /** How many things of each kind are now in the store. */
    public Map<String, Integer> taken() {
        return taken;
    }

    public List<Remark> notTaken() {
        return notTaken;
    }

    /** The items that were imported in another form, or that allow less here. */
    public List<Remark> changed() {
        return changed;
    }

    void took(String kind) {
        progress.accept("Importing " + kind + " " + taken.merge(kind, 1, Integer::sum));
    }

    void left(String kind, String name, String reason) {
        notTaken.add(new Remark(kind, name, reason));
    }

    void changed(String kind, String name, String how) {
        changed.add(new Remark(kind, name, how));
    }

    /** Records the store's answer for one item, and returns whether the item was imported. */
    boolean note(String kind, String name, StoreClient.Answer answer) {
        if (answer.isOk()) {
            took(kind);
        } else {
            left(kind, name, answer.reason());
        }
        return answer.isOk();
    }
}
