import { Text } from "@mantine/core";
import { type Schema, useAdmin } from "../api/admin";
import { Facts, State, type Tone } from "../ui/values";
import { type Disk, SLOWLY } from "./inventory";
import { t } from "./texts";

const TONES: Record<Schema["Returnable"]["answer"], Tone> = { YES: "good", NO: "neutral", UNKNOWN: "neutral" };

/** Whether the drive under a disk can be sent back without being erased, and why. */
export function Returnable({ disk }: { disk: Disk }) {
  const verdict = useAdmin(
    "get",
    "/v1/disks/{disk}/returnable",
    { params: { path: { disk: disk.diskId } } },
    SLOWLY,
  ).data;
  if (!verdict) return null;
  const { answer, objections, reveals, remedy } = verdict;
  const texts = t.returnable;
  const sentences = [
    ...objections.map((objection) => texts.objections[objection]),
    reveals !== "UNKNOWN" && texts.reveals[reveals],
    remedy !== "NONE" && texts.remedies[remedy],
  ];
  return (
    <>
      <Facts
        facts={[
          [
            texts.title,
            <State key="answer" tone={TONES[answer]}>
              {texts.answers[answer]}
            </State>,
          ],
        ]}
      />
      <Text size="sm" c="dimmed">
        {sentences.filter(Boolean).join(" ")}
      </Text>
    </>
  );
}
