import { Button, Checkbox, Group, Stack, Text } from "@mantine/core";
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { admin, answer, type Schema, useAdmin } from "../api/admin";
import { useSession } from "../session/useSession";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { Failure } from "../ui/Failure";
import { Section } from "../ui/Page";
import { saveFile } from "../ui/saveFile";
import { useDialog } from "../ui/useDialog";
import { LIVE } from "./inventory";
import { Action } from "./parts";
import { t } from "./texts";

/** Saves one line of JSON for each object, as `coffer admin --json volume lost` prints it. */
async function saveObjects() {
  const lines: string[] = [];
  let after = "";
  do {
    const page: Schema["LostObjects"] = await answer(admin.POST("/v1/lost-volumes/objects", { body: { after } }));
    for (const object of page.objects) lines.push(`${JSON.stringify({ object })}\n`);
    after = page.next;
  } while (after);
  saveFile("lost-objects.jsonl", new Blob(lines, { type: "application/jsonl" }));
}

/** The volumes that are beyond repair, which an operator can give up after listing their objects. */
export function LostVolumes() {
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const listing = useMutation({ mutationFn: saveObjects });
  const volumes = useAdmin("get", "/v1/lost-volumes", {}, LIVE).data?.items ?? [];
  if (volumes.length === 0) return null;
  return (
    <Section title={t.lostVolumes}>
      <Stack gap="xs">
        <Group gap="sm" justify="space-between">
          <Text size="sm" flex="1 1 240px">
            {t.lostVolumesText}
          </Text>
          {may("ListLostObjects") && (
            <Button size="xs" loading={listing.isPending} onClick={() => listing.mutate()}>
              {t.saveLostObjects}
            </Button>
          )}
        </Group>
        {listing.error && <Failure error={listing.error} />}
        {volumes.map((volume) => (
          <Action
            key={volume.volumeId}
            label={t.giveUp}
            needs="GiveUpVolume"
            disabled={!volume.listed}
            onClick={() => open((close) => <GiveUp volume={volume} onClose={close} />)}
          >
            {summary(volume)}
          </Action>
        ))}
      </Stack>
      {dialog}
    </Section>
  );
}

function summary({ volumeId, listed, lostObjects, readableObjects, unknownObjects }: Schema["LostVolume"]) {
  return listed ? t.lostCounts(volumeId, lostObjects, readableObjects, unknownObjects) : t.lostUnlisted(volumeId);
}

function GiveUp({ volume, onClose }: { volume: Schema["LostVolume"]; onClose: () => void }) {
  const [discardReadable, setDiscardReadable] = useState(false);
  const params = { path: { volume: volume.volumeId } };
  return (
    <FormDialog
      title={t.giveUpTitle(volume.volumeId)}
      submit={t.giveUp}
      destructive
      confirmWith={volume.volumeId}
      onClose={onClose}
      command={shell(`coffer admin volume give-up${discardReadable ? " --discard-readable" : ""}`, volume.volumeId)}
      onSubmit={() => admin.POST("/v1/volumes/{volume}/give-up", { params, body: { discardReadable } })}
    >
      <Text size="sm">{summary(volume)}</Text>
      <Text size="sm">{t.giveUpText}</Text>
      {volume.readableObjects > 0 && (
        <Checkbox
          label={t.discardReadable}
          checked={discardReadable}
          onChange={(event) => setDiscardReadable(event.target.checked)}
        />
      )}
    </FormDialog>
  );
}
