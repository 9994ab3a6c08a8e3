package io.coffer.deploy.cli.setup;

import io.coffer.common.cluster.Node;
import io.coffer.common.id.DiskClass;
import io.coffer.common.rpc.HostCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses and prepares the disks of a host that is being set up. */
record HostDisks(Machine machine, Dialogue dialogue) {
    /**
     * Lists all disks, and adds the taken ones to the plan.
     *
     * @param cluster empty on the first host
     * @param found the disks with data of that cluster
     */
    HostPlan choose(HostPlan plan, Optional<HostCheck> cluster, FoundDisks found, Answers answers)
            throws SetupException, IOException, InterruptedException {
        boolean serials = !answers.format().isEmpty() || !answers.wipe().isEmpty();
        if (!plan.runs(Node.Role.DATASERVER)) {
            if (serials || !answers.disks().isEmpty()) {
                throw new IllegalArgumentException("disks are named, but the roles include no dataserver");
            }
            return plan;
        }
        DiskSurvey survey = new DiskSurvey(machine, new DiskFormatter(machine), Set.of());
        List<DiskSurvey.Verdict> verdicts = found.beside(survey, answers, answers.format(), answers.wipe());
        dialogue.disks(verdicts);
        if (!serials
                && verdicts.stream()
                        .flatMap(verdict -> verdict.device().stream())
                        .anyMatch(disk -> disk.isBlank() && !disk.serial().isEmpty())) {
            boolean needed = dialogue.asks()
                    && verdicts.stream().allMatch(verdict -> verdict.action() == DiskSurvey.Action.LEAVE);
            List<DiskSurvey.Verdict> revised = dialogue.ask(
                    "",
                    "Serial numbers of the blank disks to format, separated by commas, or 'all'"
                            + (needed ? "" : " (none if empty)"),
                    "",
                    reply -> {
                        if (reply.isEmpty() && needed) {
                            throw new SetupException("this host has no other disk, so name at least one");
                        }
                        return reply.isEmpty()
                                ? List.of()
                                : found.beside(
                                        survey,
                                        answers,
                                        Stream.of(reply.split(",", -1))
                                                .map(String::strip)
                                                .toList(),
                                        List.of());
                    });
            if (!revised.isEmpty()) {
                verdicts = revised;
                dialogue.disks(verdicts);
            }
        }
        List<DiskSurvey.Verdict> taken = verdicts.stream()
                .filter(verdict -> verdict.action() != DiskSurvey.Action.LEAVE)
                .toList();
        if (taken.isEmpty()) {
            throw new SetupException(
                    "no disk can be taken: mount an empty file system below /disks, or name a disk with --format SERIAL or --disk DIRECTORY"
                            + (cluster.isPresent()
                                    ? ". For a host without disks, add --roles gateway"
                                    : ". Disks with the data of a cluster need 'coffer recover' or 'coffer join' instead"));
        }

        Map<Boolean, List<DiskSurvey.Verdict>> adopted =
                taken.stream().collect(Collectors.partitioningBy(disk -> disk.action() == DiskSurvey.Action.ADOPT));
        List<DiskSurvey.Verdict> fresh = adopted.getOrDefault(false, List.of());
        List<DiskSurvey.Verdict> classed = fresh.isEmpty()
                ? fresh
                : new ClassChoice(
                                survey,
                                cluster.map(HostCheck::diskClasses).orElse(List.of(DiskClass.DEFAULT)),
                                dialogue)
                        .choose(fresh, answers.diskClasses(), cluster.isEmpty(), _ -> Optional.empty());
        Path state = new HostFiles(machine).state();
        if (plan.runs(Node.Role.METASERVER)
                && survey.rotates(state).orElse(false)
                && taken.stream().anyMatch(disk -> !survey.rotates(disk).orElse(true))) {
            dialogue.warn(
                    "classes",
                    "the metadata would be on a hard disk, which delays every write: mount flash at " + state
                            + " first");
        }
        return plan.withDisks(Stream.concat(adopted.getOrDefault(true, List.of()).stream(), classed.stream())
                .toList());
    }

    /** Returns the plan without the used disks that cannot be mounted. */
    HostPlan prepare(HostPlan plan) throws SetupException, IOException, InterruptedException {
        List<DiskSurvey.Verdict> usable = new ArrayList<>(plan.disks());
        for (DiskSurvey.Verdict disk : plan.disks()) {
            if (disk.action() == DiskSurvey.Action.ADOPT) {
                dialogue.change("Using the disk at " + disk.directory().orElseThrow() + " with its data");
                try {
                    if (disk.device().isPresent()) {
                        new DiskFormatter(machine)
                                .mountUsed(disk.device().get(), disk.directory().orElseThrow());
                    }
                } catch (SetupException e) {
                    usable.remove(disk);
                    if (usable.isEmpty()) {
                        throw e;
                    }
                    dialogue.warn("disks", "the disk is left out, because " + e.getMessage());
                }
                continue;
            }
            if (disk.action() != DiskSurvey.Action.TAKE) {
                String serial = disk.device().orElseThrow().serial();
                dialogue.change("Preparing the disk " + serial + " at "
                        + disk.directory().orElseThrow());
                new DiskFormatter(machine)
                        .prepare(serial, disk.action(), disk.directory().orElseThrow());
            }
            ClassChoice.label(disk, disk.directory().orElseThrow());
        }
        return plan.withDisks(usable);
    }
}
