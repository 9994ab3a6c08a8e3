import { Text } from "@mantine/core";
import { Finality } from "../recovery/Finality";
import { useRevocation } from "../sharing/useRevocation";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { common } from "../ui/texts";
import { nameOf, visible } from "./names";
import type { Entry } from "./store/listing";
import { t } from "./texts";

interface Props {
  bucket: string;
  entries: Entry[];
  /** Begins the work, which goes on after the dialog has closed, and tells whether all of it succeeded. */
  start: () => Promise<boolean>;
  onClose: () => void;
}

/** Names one entry, or counts several. */
export function described(entries: Entry[], bucket: string): string {
  const [first] = entries;
  return first && entries.length === 1 ? t.quoted(visible(nameOf(first.key)) || bucket) : t.items(entries.length);
}

function hasFolder(entries: Entry[]): boolean {
  return entries.some((entry) => entry.folder);
}

/** The line that deletes the versions which a JMESPath expression picks from an entry's listing. */
function deleteListed(bucket: string, { key, folder }: Entry, versions: string): string {
  const ofKey = folder ? "[]" : `[?Key==\`${JSON.stringify(key).replaceAll("`", "\\`")}\`]`;
  const query = `{Objects: ${versions} | ${ofKey}.{Key: Key, VersionId: VersionId} | [:1000]}`;
  const list = shell("aws s3api list-object-versions --output json --bucket", bucket, key && ["--prefix", key]);
  return `${shell("aws s3api delete-objects --bucket", bucket)} --delete "$(${shell(`${list} --query`, query)})"`;
}

export function DeleteDialog({ bucket, entries, versioning, start, onClose }: Props & { versioning?: string }) {
  const links = useRevocation(bucket, entries);
  const reversible = versioning === "Enabled";
  return (
    <FormDialog
      title={t.deleteTitle(described(entries, bucket))}
      submit={common.delete}
      destructive
      confirmWith={hasFolder(entries) && !reversible ? t.confirmation : undefined}
      disabled={links.isPending}
      command={[
        ...entries.map(({ key, folder }) => shell("aws s3 rm", `s3://${bucket}/${key}`, folder && "--recursive")),
        ...links.commands,
      ]}
      onSubmit={async () => void start().then(links.finish)}
      onClose={onClose}
    >
      {hasFolder(entries) && <Text>{t.foldersGoWhole}</Text>}
      {reversible ? (
        <Text>{t.versionsStay}</Text>
      ) : (
        <>
          <Text>
            {versioning === undefined ? t.deleteUnknown : versioning ? t.deleteSuspended : t.deleteUnversioned}
          </Text>
          <Finality bucket={bucket} otherwise={versioning === undefined ? t.finalUnlessVersioned : undefined} />
        </>
      )}
      {links.field}
    </FormDialog>
  );
}

export function PurgeDialog({ bucket, entries, start, onClose }: Props) {
  const links = useRevocation(bucket, entries);
  return (
    <FormDialog
      title={t.purgeTitle(described(entries, bucket))}
      submit={t.deletePermanently}
      destructive
      confirmWith={t.confirmation}
      disabled={links.isPending}
      command={[
        ...entries.map((entry) => deleteListed(bucket, entry, "[Versions, DeleteMarkers][]")),
        ...links.commands,
      ]}
      onSubmit={async () => void start().then(links.finish)}
      onClose={onClose}
    >
      {hasFolder(entries) && <Text>{t.foldersGoWhole}</Text>}
      <Text>{t.purgeText}</Text>
      <Finality bucket={bucket} />
      {links.field}
    </FormDialog>
  );
}

export function RestoreDialog({ bucket, entries, start, onClose }: Props) {
  return (
    <FormDialog
      title={t.restoreTitle(described(entries, bucket))}
      submit={t.restore}
      command={entries.map((entry) => deleteListed(bucket, entry, "DeleteMarkers[?IsLatest]"))}
      onSubmit={async () => void start()}
      onClose={onClose}
    >
      <Text>{t.restoreText}</Text>
    </FormDialog>
  );
}
