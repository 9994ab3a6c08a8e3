package io.coffer.deploy.mount;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;

/**
 * The shares whose users have different rights. Each user gets a view: an export of its own, which shares no node, listing, block or draft with
 * any other. Samba reaches it as the top folder {@code SHARE@LABEL}. Its labels are garbled names of users, so the sender of a lookup selects the
 * view, and the label only keeps the paths of different users apart. Thread-safe.
 */
public final class Views {
    public static final String SEPARATOR = "@";

    private final Map<String, IntFunction<Optional<Export>>> shares;

    /** The user who has last looked up each top folder. */
    private final Map<String, Integer> users = new ConcurrentHashMap<>();

    /** @param shares for the name of each share, the view of a user id; empty for a user who is not admitted */
    public Views(Map<String, IntFunction<Optional<Export>>> shares) {
        this.shares = Map.copyOf(shares);
    }

    Set<String> shareNames() {
        return shares.keySet();
    }

    /** The view behind a top folder. Root finds that of the last user, so that the kernel keeps one folder for the name. */
    Optional<Export> at(String folder, int sender) {
        int end = folder.indexOf(SEPARATOR);
        int user = sender == 0 ? users.getOrDefault(folder, 0) : sender;
        Optional<Export> view = end < 0 ? Optional.empty() : of(folder.substring(0, end), user);
        if (view.isPresent() && sender != 0) {
            users.put(folder, sender);
        }
        return view;
    }

    /** Whether a view can appear under this name, but no user has asked for it yet. */
    boolean isVacant(String folder) {
        int end = folder.indexOf(SEPARATOR);
        return end >= 0 && shares.containsKey(folder.substring(0, end)) && !users.containsKey(folder);
    }

    /** The view with this {@link Export#storedName}. */
    Optional<Export> stored(String name) {
        String[] parts = name.split(SEPARATOR, -1);
        return parts.length == 2 && !parts[1].isEmpty() ? of(parts[0], Integer.parseInt(parts[1])) : Optional.empty();
    }

    private Optional<Export> of(String share, int user) {
        return Optional.ofNullable(shares.get(share)).flatMap(views -> views.apply(user));
    }
}
