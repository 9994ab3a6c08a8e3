import { Text } from "@mantine/core";
import { type Schema, useAdmin } from "../api/admin";
import { bytes, sentence } from "../language/format";
import { useSession } from "../session/useSession";
import { Facts, State, type Tone } from "../ui/values";
import { t } from "./texts";

type Report = Schema["EncryptionReport"];

const TONES: Record<Report["objects"], Tone> = {
  ENCRYPTED: "good",
  CONVERTING: "neutral",
  UPGRADE_UNFINISHED: "warning",
  UNKNOWN: "neutral",
};

/** The state of the encryption, and the drives that may hold plaintext or the key. Only operators may see it. */
export function EncryptionStatus() {
  return useSession().may("GetEncryption") && <ReportedFacts />;
}

function ReportedFacts() {
  const report = useAdmin("get", "/v1/encryption", {}, { refetchInterval: 10000 }).data;
  if (!report) return null;
  const { objects, key, plaintextDrives, keyDrives } = report;
  const texts = t.status;
  const exposed = objects === "ENCRYPTED" && plaintextDrives.length > 0;
  return (
    <Facts
      facts={[
        [
          texts.objects,
          <State key="objects" tone={TONES[objects]}>
            {texts.coverage[objects]}
          </State>,
        ],
        objects === "CONVERTING" && [texts.progress, texts.done(bytes(report.doneBytes), bytes(report.totalBytes))],
        key !== "UNKNOWN" && [texts.key, texts.keys[key]],
        report.tierPlaintextBytes > 0 && [texts.inTiers, bytes(report.tierPlaintextBytes)],
        exposed && [texts.plaintextDrives, plaintextDrives.join(", ")],
        exposed && [texts.newDrives, report.plaintextIn === "GONE" ? texts.spared : texts.reached],
        keyDrives.length > 0 && [
          texts.keyDrives,
          <>
            {keyDrives.join(", ")}
            <Text size="sm" c="dimmed">
              {sentence(report.keyReason)}
            </Text>
          </>,
        ],
      ]}
    />
  );
}
