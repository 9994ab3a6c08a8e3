package io.coffer.metaserver.background.group;

import io.coffer.common.id.GroupId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.metaserver.background.step.Groups;
import io.coffer.metaserver.background.step.SideBySide;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Takes the steps of the {@link GroupSplit} of each bucket group that this server leads. The groups work side by side, and none waits for another, so
 * that none prolongs the pause of another.
 */
public final class GroupSplitter implements Step {

    /** The longest wait for a step to end before the other groups are looked at again. */
    private static final Duration STEP_WAIT = Duration.ofMillis(100);

    private final GroupSplit.Dependencies dependencies;
    private final Groups groups;
    private final Map<GroupId, GroupSplit> splits = new HashMap<>();
    private final IdentityHashMap<Future<Boolean>, GroupId> running = new IdentityHashMap<>();
    private final CompletionService<Boolean> steps;

    public GroupSplitter(GroupSplit.Dependencies dependencies, Groups groups) {
        this.dependencies = dependencies;
        this.groups = groups;
        this.steps = new ExecutorCompletionService<>(dependencies.threads());
    }

    /** Whether no group has anything to do until it changes. */
    public boolean rests() {
        return splits.entrySet().stream().allMatch(split -> split.getValue().rests(groups.applied(split.getKey())));
    }

    @Override
    public Progress run() throws MetadataUnavailableException, RefusedException, InterruptedException {
        List<GroupId> led = groups.ledBucketGroups();
        splits.keySet().retainAll(Set.copyOf(led));
        Set<GroupId> busy = new HashSet<>(running.values());
        for (GroupId group : led) {
            GroupSplit split = splits.computeIfAbsent(group, _ -> new GroupSplit(dependencies, group));
            long applied = groups.applied(group);
            if (!busy.contains(group) && !split.rests(applied)) {
                running.put(steps.submit(() -> split.step(applied)), group);
            }
        }
        List<Future<Boolean>> ended = new ArrayList<>();
        while (!running.isEmpty()) {
            Future<Boolean> step = steps.poll(STEP_WAIT.toMillis(), TimeUnit.MILLISECONDS);
            if (step == null) {
                break;
            }
            running.remove(step);
            ended.add(step);
        }
        return SideBySide.results(ended).contains(true) || !running.isEmpty() ? Progress.MORE : Progress.DONE;
    }
}
