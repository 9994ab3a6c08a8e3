package io.coffer.deploy.cli.setup;

import io.coffer.common.id.DiskClass;
import io.coffer.common.io.RealFileSystem;
import io.coffer.dataserver.disk.DiskLabel;
import io.coffer.deploy.cli.admin.shared.Columns;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.json.JsonMapper;

/** Proposes a class for each new disk, and lets the operator correct it, because virtual machines and controllers often report the wrong kind of disk. */
final class ClassChoice {
    static final DiskClass FLASH = new DiskClass("flash");

    static final String HELP =
            "The class of a new disk, which is named by its serial number or directory, or 'all'. 'auto' separates flash from hard disks.";

    private static final String AUTO = "auto";

    private final DiskSurvey survey;
    private final List<DiskClass> present;
    private final Dialogue dialogue;

    /** @param present the classes that the cluster has */
    ClassChoice(DiskSurvey survey, List<DiskClass> present, Dialogue dialogue) {
        this.survey = survey;
        this.present = present;
        this.dialogue = dialogue;
    }

    /**
     * Returns the disks with their classes, or unchanged if neither they nor the cluster use classes.
     *
     * @param founds whether these are the first disks of a new cluster
     * @param precedent the class that other disks of this host suggest
     */
    List<DiskSurvey.Verdict> choose(
            List<DiskSurvey.Verdict> disks,
            List<String> given,
            boolean founds,
            Function<DiskSurvey.Verdict, Optional<DiskClass>> precedent)
            throws SetupException, IOException {
        boolean isMixed = survey.hasBothKindsWith(disks);
        boolean hasClasses = !present.stream().allMatch(DiskClass::isDefault);
        // Only a person or an option introduces classes, so that unattended command lines keep their result.
        boolean introduces = founds && dialogue.asks();
        boolean isLabelled = false;
        Map<DiskSurvey.Verdict, DiskClass> proposed = new LinkedHashMap<>();
        for (DiskSurvey.Verdict disk : disks) {
            Optional<DiskClass> label = disk.action() == DiskSurvey.Action.TAKE
                    ? DiskLabel.read(RealFileSystem.at(disk.directory().orElseThrow()))
                    : Optional.empty();
            isLabelled |= label.isPresent();
            proposed.put(disk, label.or(() -> precedent.apply(disk)).orElse(byKind(disk, isMixed && introduces)));
        }
        if (disks.isEmpty() || (given.isEmpty() && !isMixed && !hasClasses && !isLabelled)) {
            return disks;
        }
        boolean asks = given.isEmpty() && dialogue.asks();
        if (asks) {
            dialogue.say(
                    "Disk classes keep flash apart from hard disks. Check them, because some controllers report the wrong kind.");
            show(proposed);
        }
        Map<DiskSurvey.Verdict, DiskClass> chosen = dialogue.ask(
                String.join(",", given),
                "Corrections as DISK=CLASS or all=CLASS, separated by commas (none if empty)",
                "",
                reply -> corrected(proposed, reply, isMixed, founds));
        if (!asks || !chosen.equals(proposed)) {
            show(chosen);
        }
        boolean staysPlain = !hasClasses && chosen.values().stream().allMatch(DiskClass::isDefault);
        if (isMixed && staysPlain) {
            dialogue.warn(
                    "classes",
                    "flash and hard disks share a class, so the flash will be no faster. Separate them with '--disk-class auto' or '--disk-class DISK=CLASS'");
        } else if (hasClasses && !present.containsAll(chosen.values())) {
            dialogue.warn(
                    "classes",
                    "the cluster has only the classes " + present
                            + ". Another one stays empty until a protection policy names it");
        }
        if (staysPlain && !isLabelled) {
            return disks;
        }
        return disks.stream()
                .map(disk -> disk.in(chosen.getOrDefault(disk, DiskClass.DEFAULT)))
                .toList();
    }

    /** In a cluster that has only flash, the disks stay in the default class, which the built-in policies use. */
    private DiskClass byKind(DiskSurvey.Verdict disk, boolean separates) {
        return (separates || present.contains(FLASH)) && !survey.rotates(disk).orElse(true) ? FLASH : DiskClass.DEFAULT;
    }

    private Map<DiskSurvey.Verdict, DiskClass> corrected(
            Map<DiskSurvey.Verdict, DiskClass> proposed, String reply, boolean isMixed, boolean founds)
            throws SetupException {
        Map<DiskSurvey.Verdict, DiskClass> chosen = new LinkedHashMap<>(proposed);
        for (String word : reply.isEmpty() ? new String[0] : reply.split(",", -1)) {
            int equals = word.lastIndexOf('=');
            if (word.strip().equals(AUTO)) {
                chosen.replaceAll((disk, _) -> byKind(disk, isMixed));
                continue;
            }
            String name = word.substring(0, Math.max(0, equals)).strip();
            if (name.isEmpty()) {
                throw new IllegalArgumentException("write DISK=CLASS, all=CLASS or auto, not '" + word + "'");
            }
            DiskClass named = DiskClass.parse(word.substring(equals + 1));
            if (chosen.keySet().stream().noneMatch(disk -> isCalled(disk, name))) {
                throw new IllegalArgumentException(
                        "'" + name + "' is not the serial number or directory of a disk that is taken");
            }
            chosen.replaceAll((disk, before) -> isCalled(disk, name) ? named : before);
        }
        if (founds && !chosen.containsValue(DiskClass.DEFAULT)) {
            throw new IllegalArgumentException(
                    "no disk is in the class default, which the built-in policies use: leave the disks for most of the data in it");
        }
        return chosen;
    }

    private static boolean isCalled(DiskSurvey.Verdict disk, String name) {
        return name.equals(DiskSurvey.ALL)
                || disk.device().filter(device -> device.serial().equals(name)).isPresent()
                || disk.directory().orElseThrow().equals(DiskPaths.canonical(name));
    }

    /** A disk's class in the table and in the document. */
    private record ClassRow(String directory, String serial, String detected, String diskClass) {}

    private void show(Map<DiskSurvey.Verdict, DiskClass> classes) {
        List<ClassRow> rows = new ArrayList<>();
        classes.forEach((disk, diskClass) -> rows.add(new ClassRow(
                disk.directory().orElseThrow().toString(),
                disk.device().map(BlockDevice::serial).orElse(""),
                survey.rotates(disk)
                        .map(rotates -> rotates ? "hard disk" : "flash")
                        .orElse("unknown"),
                diskClass.name())));
        dialogue.document().set("classes", JsonMapper.shared().valueToTree(rows));
        dialogue.say(Columns.of(ClassRow.class)
                .add("directory", ClassRow::directory)
                .optional("serial", ClassRow::serial)
                .add("detected", ClassRow::detected)
                .add("disk class", ClassRow::diskClass)
                .format(rows));
    }

    /** Writes the class into the directory that will become the disk. */
    static void label(DiskSurvey.Verdict disk, Path directory) throws IOException {
        if (disk.diskClass().isPresent()) {
            HostFiles.write(
                    directory.resolve(DiskLabel.FILE_NAME), disk.diskClass().get() + "\n", "rw-r--r--");
        }
    }
}
