import { ActionIcon, Badge, Button, Checkbox, Group, Menu, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { ArchiveRestore, Download, Ellipsis, History, Trash2 } from "lucide-react";
import { useState } from "react";
import { isRefusal } from "../../api/http";
import { usePages } from "../../api/queries";
import { bytes, exactTime } from "../../language/format";
import { Finality } from "../../recovery/Finality";
import { shell } from "../../ui/Command";
import { FormDialog } from "../../ui/Dialog";
import { Loaded } from "../../ui/Loaded";
import { act, showFailure } from "../../ui/notices";
import { common } from "../../ui/texts";
import { Name } from "../../ui/values";
import { copyFile } from "../store/copying";
import { deleteOne } from "../store/deleting";
import { downloadFile } from "../store/downloads";
import { listVersionsOfFile, type Version } from "../store/listing";
import { head, type Place, versioningOf } from "../store/objects";
import { t } from "../texts";
import { BYPASS } from "./Lock";
import { awsTarget, Part, type PartProps, Remark } from "./Part";

/** The history of a file, newest first. */
export function Versions({ place, open }: Omit<PartProps, "file">) {
  const { bucket, key } = place;
  const { items, error, retry, loadMore } = usePages(["objects", bucket, "versions", key], (after, signal) =>
    listVersionsOfFile(bucket, key, after, signal),
  );
  return (
    <Part title={t.versions}>
      {isRefusal(error, "AccessDenied") ? (
        <Remark>{common.withheld}</Remark>
      ) : (
        <Loaded query={{ data: items, error, refetch: retry }} height={40}>
          {(versions) =>
            versions.length ? (
              versions.map((version) => <Row key={version.versionId} place={place} version={version} open={open} />)
            ) : (
              <Remark>{t.none}</Remark>
            )
          }
        </Loaded>
      )}
      {loadMore && (
        <Button size="xs" variant="default" onClick={loadMore}>
          {t.olderVersions}
        </Button>
      )}
    </Part>
  );
}

function Row({ place, version, open }: Omit<PartProps, "file"> & { version: Version }) {
  const at = { ...place, versionId: version.versionId };
  const time = exactTime(version.modified);
  const copyBack = async () => copyFile(at, await head(at), place, { overwrite: true });
  /** While versioning is suspended, the copy can replace a version, so the person is asked. */
  const restore = async () => {
    if ((await versioningOf(place.bucket)) === "Enabled") return act(copyBack, t.versionRestored);
    const source = `${place.bucket}/${place.key}?versionId=${version.versionId}`;
    const command = shell("aws s3api copy-object", awsTarget(place), "--copy-source", source);
    open((close) => (
      <FormDialog title={t.restoreTitle(time)} submit={t.restore} command={command} onSubmit={copyBack} onClose={close}>
        <Text>{t.restoreMayReplace}</Text>
      </FormDialog>
    ));
  };
  return (
    <Group gap="xs" wrap="nowrap">
      <Text component="div" size="sm" flex={1} className="wraps">
        {time}
        <Group gap={4} wrap="nowrap" fz="xs" c="dimmed" style={{ whiteSpace: "nowrap" }}>
          {version.deleted ? t.deleteMarker : bytes(version.size)} · <Name>{version.versionId}</Name>
        </Group>
      </Text>
      {version.latest && (
        <Badge variant="light" color="gray" flex="none">
          {t.current}
        </Badge>
      )}
      <Menu position="bottom-end">
        <Menu.Target>
          <ActionIcon variant="subtle" color="gray" aria-label={common.actionsFor(t.version(version.versionId))}>
            <Ellipsis />
          </ActionIcon>
        </Menu.Target>
        <Menu.Dropdown>
          {!version.deleted && (
            <Menu.Item leftSection={<Download />} onClick={() => downloadFile(at).catch(showFailure)}>
              {t.download}
            </Menu.Item>
          )}
          {!version.deleted && !version.latest && (
            <Menu.Item leftSection={<History />} onClick={() => restore().catch(showFailure)}>
              {t.restoreVersion}
            </Menu.Item>
          )}
          {version.deleted ? (
            <Menu.Item
              leftSection={<ArchiveRestore />}
              onClick={() => act(() => deleteOne(at.bucket, at), t.markerRemoved)}
            >
              {t.removeMarker}
            </Menu.Item>
          ) : (
            <Menu.Item
              leftSection={<Trash2 />}
              color="red"
              onClick={() => open((close) => <DeleteVersionDialog at={at} version={version} onClose={close} />)}
            >
              {t.deletePermanently}
            </Menu.Item>
          )}
        </Menu.Dropdown>
      </Menu>
    </Group>
  );
}

function DeleteVersionDialog({ at, version, onClose }: { at: Place; version: Version; onClose: () => void }) {
  const [bypass, setBypass] = useState(false);
  const headers = useQuery({
    queryKey: ["explorer", "version", at],
    queryFn: () => head(at),
    staleTime: "static",
    gcTime: 0,
  }).data?.headers;
  const until = Date.parse(headers?.get("x-amz-object-lock-retain-until-date") ?? "");
  const retained = until > Date.now();
  return (
    <FormDialog
      title={t.deleteVersionTitle}
      submit={t.deletePermanently}
      destructive
      command={shell("aws s3api delete-object", awsTarget(at), bypass && "--bypass-governance-retention")}
      onSubmit={() => deleteOne(at.bucket, at, bypass ? BYPASS : undefined)}
      onClose={onClose}
    >
      <Text>{t.deleteVersionText(exactTime(version.modified))}</Text>
      <Finality bucket={at.bucket} />
      {retained && <Text fw={500}>{t.lockedUntil(exactTime(until))}</Text>}
      {headers?.get("x-amz-object-lock-event-hold") === "ON" && <Text fw={500}>{t.underEventHold}</Text>}
      {headers?.get("x-amz-object-lock-legal-hold") === "ON" && <Text fw={500}>{t.underHold}</Text>}
      {retained && headers?.get("x-amz-object-lock-mode") === "GOVERNANCE" && (
        <Checkbox label={t.bypass} checked={bypass} onChange={() => setBypass(!bypass)} />
      )}
    </FormDialog>
  );
}
