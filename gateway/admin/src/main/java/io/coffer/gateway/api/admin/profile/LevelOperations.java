package io.coffer.gateway.api.admin.profile;

import io.coffer.gateway.access.settings.Holder;
import io.coffer.gateway.access.settings.ProfileChanges;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Scope;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.core.switches.BuiltInProfiles;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.core.switches.Layer;
import io.coffer.gateway.core.switches.Level;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.SwitchNotes;
import io.coffer.gateway.core.switches.Switches;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The profile and switches of one level in the admin interface. Thread-safe. */
public final class LevelOperations {
    private final ProfileChanges changes;
    private final Lookup holders;

    /** Finds what the request is about, and checks that the caller may reach it. */
    @FunctionalInterface
    interface Lookup {
        Holder of(AdminRequest request) throws AdminException, RequestException;
    }

    LevelOperations(ProfileChanges changes, Lookup holders) {
        this.changes = changes;
        this.holders = holders;
    }

    public record LevelSwitches(
            @Meaning("The profile of this level; empty for none.")
            String profile,

            @Meaning("The individual settings of this level.")
            Map<String, String> switches,

            @Meaning("The settings in effect at this level.")
            List<EffectiveSwitch> effective,

            @Meaning("The settings of this level that are overridden, and the effects of a change on access.")
            List<String> notes) {}

    public record EffectiveSwitch(
            String name,
            String value,
            @Meaning("Such as: the tenant's profile nhn@1.") String source) {}

    LevelSwitches show(AdminRequest request) throws AdminException, RequestException {
        Holder holder = holders.of(request);
        return describe(holder, changes.show(holder), List.of());
    }

    LevelSwitches replace(AdminRequest request) throws AdminException, RequestException {
        Holder holder = holders.of(request);
        Layer wanted = asked(request, holder);
        return apply(request, holder, changes, _ -> wanted);
    }

    LevelSwitches change(AdminRequest request) throws AdminException, RequestException {
        Holder holder = holders.of(request);
        Layer given = asked(request, holder);
        boolean setsProfile = request.has("profile");
        List<String> unset = Stream.of(request.optional("unset").split(",", -1))
                .filter(name -> !name.isBlank())
                .toList();
        ProfileChanges conditional = changes.onlyIf(stored -> request.expectedRevision()
                .require(Revisions.of(stored.switches().keySet().stream()
                        .filter(given.switches()::containsKey)
                        .toList())));
        return apply(request, holder, conditional, before -> {
            Layer left = setsProfile ? before.withProfile("") : before;
            for (String name : unset) {
                if (BuiltInProfiles.has(name)) {
                    throw new IllegalArgumentException(
                            name + " is a profile, not a switch; 'coffer admin profile unset profile' takes it away");
                }
                left = left.without(Switch.named(name));
            }
            return Layer.over(left, given);
        });
    }

    private Layer asked(AdminRequest request, Holder holder) throws AdminException, RequestException {
        Layer layer = layer(request, "profile");
        if (request.scope() != Scope.CLUSTER && !layer.profile().isEmpty()) {
            changes.own().requireVisible(layer.profile(), holder);
        }
        return layer;
    }

    /** Parses the layer in the request's body. Its switches go into the audit event, since none is a secret. */
    static Layer layer(AdminRequest request, String profileField) throws AdminException {
        try {
            Layer layer = new Layer(request.optional(profileField), request.texts("switches"));
            layer.switches().forEach(request::note);
            return layer;
        } catch (IllegalArgumentException e) {
            throw AdminException.invalid(String.valueOf(e.getMessage()));
        }
    }

    private LevelSwitches apply(AdminRequest request, Holder holder, ProfileChanges writer, UnaryOperator<Layer> change)
            throws RequestException {
        Switches before = changes.show(holder).switches();
        ProfileChanges checked = writer.checkedBy(request.check());
        ProfileChanges.State after = request.scope() == Scope.CLUSTER
                ? checked.changeAsOperator(holder, change)
                : checked.change(holder, change);
        return describe(holder, after, consequences(holder.level(), before, after.switches()));
    }

    /** Some profiles give access that nobody has granted, or shut out clients that worked. Neither must come as a surprise. */
    private static List<String> consequences(Level level, Switches before, Switches after) {
        List<String> notes = new ArrayList<>();
        if (level != Level.BUCKET && !isDelivered(before) && isDelivered(after)) {
            notes.add("Everybody can now get the files of this " + level.text()
                    + "'s buckets from their delivery hosts, unless a bucket has a delivery.policy of its own.");
        }
        if (before.get(Switch.IAM_MODE) != Choices.IamMode.FLAT && after.get(Switch.IAM_MODE) == Choices.IamMode.FLAT) {
            notes.add("Every user now has full access to the buckets of its account, because iam.mode is flat.");
        }
        List<String> refusedBefore = SwitchNotes.refusals(before);
        SwitchNotes.refusals(after).stream()
                .filter(note -> !refusedBefore.contains(note))
                .forEach(notes::add);
        return notes;
    }

    private static boolean isDelivered(Switches switches) {
        return switches.get(Switch.DELIVERY) && switches.get(Switch.DELIVERY_POLICY) == Choices.DeliveryPolicy.PUBLIC;
    }

    private LevelSwitches describe(Holder holder, ProfileChanges.State state, List<String> consequences)
            throws RequestException {
        Layer layer = state.layer();
        Layer asked = layer.profile().isEmpty()
                ? layer
                : Layer.over(changes.own().get(layer.profile()).values(), layer);
        List<EffectiveSwitch> effective = new ArrayList<>();
        List<String> notes = new ArrayList<>(consequences);
        List<String> outOfReach = new ArrayList<>();
        for (Switch<?> which : Switch.all()) {
            Switches.Position<?> position = state.switches().position(which);
            effective.add(new EffectiveSwitch(which.name(), position.text(), position.source()));
            String wanted = asked.switches().getOrDefault(which.name(), position.text());
            if (wanted.equals(position.text())) {
                continue;
            }
            if (which.canBeSetAt(holder.level())) {
                notes.add(state.switches().explain(which) + ", so it cannot be " + wanted + " here.");
            } else {
                outOfReach.add(which.name());
            }
        }
        if (!outOfReach.isEmpty()) {
            notes.add("These switches of the profile count only at a higher level: " + String.join(", ", outOfReach)
                    + ".");
        }
        return new LevelSwitches(layer.profile(), layer.switches(), effective, notes);
    }
}
