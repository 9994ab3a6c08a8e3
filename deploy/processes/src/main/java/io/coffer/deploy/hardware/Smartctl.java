package io.coffer.deploy.hardware;

import io.coffer.common.hardware.Drive;
import io.coffer.common.hardware.DriveHealth;
import io.coffer.common.io.Tool;
import io.coffer.gateway.core.json.JsonException;
import io.coffer.gateway.core.json.JsonReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Asks {@code smartctl} about all drives of the host, one after another. */
final class Smartctl {
    private final Tool tool;
    private final Sysfs sysfs;
    private final InstantSource clock;

    /** @param type smartctl's device type, without which its detection may wake the drive */
    private record Target(Drive drive, String path, String type) {}

    Smartctl(Tool tool, Sysfs sysfs, InstantSource clock) {
        this.tool = tool;
        this.sysfs = sysfs;
        this.clock = clock;
    }

    /** A drive that cannot be read stays in the list, and does not affect the others. */
    List<DriveHealth> read(List<DriveHealth> earlier) throws InterruptedException {
        List<DriveHealth> all = new ArrayList<>();
        for (Target target : targets()) {
            DriveHealth health;
            try {
                JsonNode answer = ask(
                        "--nocheck=standby",
                        "--info",
                        "--health",
                        "--attributes",
                        "--log=error",
                        "--device=" + target.type,
                        target.path);
                health = SmartVerdict.of(target.drive, answer, earlier, clock.millis());
            } catch (IOException e) {
                health = SmartVerdict.unread(target.drive, String.valueOf(e.getMessage()), earlier);
            }
            addOnce(all, health);
        }
        return all;
    }

    /** The reason why no drive was found, as a clause for a message. */
    String explainNoDrives() throws InterruptedException {
        try {
            ask("--scan");
            return "virtual disks without SMART are not listed";
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** A drive may have several paths. Different drives may also claim one serial number, so the worst reading stands. */
    private static void addOnce(List<DriveHealth> all, DriveHealth health) {
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).drive().isSame(health.drive())) {
                if (health.condition().needsAttention()
                        && health.condition().compareTo(all.get(i).condition()) > 0) {
                    all.set(i, health);
                }
                return;
            }
        }
        all.add(health);
    }

    private List<Target> targets() throws InterruptedException {
        List<Target> targets = new ArrayList<>();
        for (Drive drive : sysfs.drives()) {
            String type = drive.device().startsWith("nvme") ? "nvme" : sysfs.isSata(drive) ? "sat" : "auto";
            targets.add(new Target(drive, "/dev/" + drive.device(), type));
        }
        try {
            // The kernel does not see the drives behind a RAID controller. Their types have a number: megaraid,3.
            for (JsonNode found : ask("--scan").path("devices")) {
                String path = found.path("name").asString("");
                String type = found.path("type").asString("");
                if (path.startsWith("/dev/") && type.contains(",")) {
                    String device = path.substring("/dev/".length()) + " " + type;
                    targets.add(new Target(new Drive(device, "", "", ""), path, type));
                }
            }
        } catch (IOException _) {
            // If smartctl is missing or broken, the reading of each drive reports it.
        }
        return targets;
    }

    /** The exit code is ignored: it is a mask of bits, some of which are set for healthy drives. */
    private JsonNode ask(String... arguments) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of("--json"));
        all.addAll(List.of(arguments));
        try {
            return JsonReader.tree(tool.run(all).text().getBytes(StandardCharsets.UTF_8));
        } catch (JsonException e) {
            throw new IOException("smartctl printed no JSON, which needs version 7.0 or later", e);
        }
    }
}
