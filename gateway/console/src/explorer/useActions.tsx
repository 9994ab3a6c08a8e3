import { Menu } from "@mantine/core";
import { ArchiveRestore, Copy, Download, FolderInput, Link, type LucideIcon, Shredder, Trash2 } from "lucide-react";
import { useState } from "react";
import { queries } from "../api/queries";
import { usePermissions } from "../session/usePermissions";
import { currentLinks, linksInto } from "../sharing/links";
import { ShareDialog } from "../sharing/ShareDialog";
import { showFailure } from "../ui/notices";
import { common } from "../ui/texts";
import { useDialog } from "../ui/useDialog";
import { DeleteDialog, PurgeDialog, RestoreDialog } from "./deletions";
import { runJob } from "./job";
import { usePast } from "./past";
import { deleteEntries, purgeEntries, restoreEntries, type Target, undoDeletion } from "./store/deleting";
import { downloadArchive, downloadFile } from "./store/downloads";
import type { Entry } from "./store/listing";
import { versioningOf } from "./store/objects";
import { TransferDialog } from "./TransferDialog";
import { t } from "./texts";

export interface Action {
  label: string;
  icon: LucideIcon;
  run: () => void;
  destructive?: boolean;
}

export const offer = (when: unknown, label: string, icon: LucideIcon, run: () => unknown, destructive?: boolean) =>
  when ? [{ label, icon, destructive, run: () => void Promise.resolve(run()).catch(showFailure) }] : [];

export type Can = (action: string) => boolean;
export type Actions = ReturnType<typeof useActions>;

interface Options {
  bucket: string;
  prefix: string;
  withDeleted: boolean;
  can: Can;
  /** Is told when entries have left the folder, or have come back. */
  onRemoved: (entries: Entry[], removed: boolean) => void;
}

/** Everything that can be done with files and folders. Row menus, the selection and the details offer the same list. */
export function useActions({ bucket, prefix, withDeleted, can, onRemoved }: Options) {
  const [dialog, open] = useDialog();
  const past = usePast();
  const [removing] = useState(() => new Set<string>());
  const canAnywhere = usePermissions();
  const mayRead = !!past || can("s3:GetObject");
  const mayDeleteVersions = can("s3:ListBucketVersions") && can("s3:DeleteObjectVersion");

  const download = async (entries: Entry[]) => {
    const [first] = entries;
    if (entries.length !== 1 || first?.folder) past?.keep();
    if (!first || entries.length > 1) {
      const names = entries.map(({ key }) => key.slice(prefix.length));
      return downloadArchive(bucket, prefix, names);
    }
    return first.folder ? downloadArchive(bucket, first.key, []) : downloadFile({ bucket, key: first.key });
  };

  const removeNow = async (entries: Entry[], reversible: boolean) => {
    const markers: Target[] = [];
    const undo = async () => {
      const work = undoDeletion.bind(null, bucket, entries, markers);
      if (await runJob({ title: t.restoring, work, done: t.restoredFiles })) onRemoved(entries, false);
    };
    const whole = await runJob({
      title: t.deleting,
      work: (job) => deleteEntries(bucket, entries, job, reversible ? markers : undefined),
      done: reversible ? t.deletedKeepingVersions : t.deletedFiles,
      undo: reversible && mayDeleteVersions ? undo : undefined,
    });
    if (whole) onRemoved(entries, true);
    return whole;
  };

  /** Versioning and the links are read at this moment, because they decide whether a deletion needs a question. */
  const removeOrAsk = async (entries: Entry[]) => {
    const [versioning, links] = await Promise.all([versioningOf(bucket), queries.fetchQuery(currentLinks(bucket))]);
    const start = () => removeNow(entries, versioning === "Enabled");
    if (versioning === "Enabled" && linksInto(links, entries).length === 0) return start();
    open((close) => <DeleteDialog {...{ bucket, entries, versioning, start }} onClose={close} />);
  };

  /** A second click would add a second delete marker. */
  const remove = async (entries: Entry[]) => {
    const others = entries.filter(({ key }) => !removing.has(key));
    if (others.length === 0) return;
    for (const { key } of others) removing.add(key);
    try {
      await removeOrAsk(others);
    } finally {
      for (const { key } of others) removing.delete(key);
    }
  };

  const purge = (entries: Entry[]) => {
    const start = async () => {
      const work = purgeEntries.bind(null, bucket, entries);
      const whole = await runJob({ title: t.deleting, work, done: t.deletedVersions });
      if (whole) onRemoved(entries, true);
      return whole;
    };
    open((close) => <PurgeDialog {...{ bucket, entries, start }} onClose={close} />);
  };

  const restore = (entries: Entry[]) => {
    const start = () =>
      runJob({ title: t.restoring, work: (job) => restoreEntries(bucket, entries, job), done: t.restoredFiles });
    if (entries.some((entry) => entry.folder)) {
      open((close) => <RestoreDialog {...{ bucket, entries, start }} onClose={close} />);
    } else void start();
  };

  const rollBack = (entry: Entry) => open((close) => past?.restoreDialog?.(entry, close));

  const transfer = (entries: Entry[], move: boolean) =>
    open((close) => (
      <TransferDialog {...{ bucket, prefix, entries, move }} onMoved={() => onRemoved(entries, true)} onClose={close} />
    ));

  const share = ({ key }: Entry) => open((close) => <ShareDialog bucket={bucket} target={key} onClose={close} />);

  const actionsFor = (entries: Entry[]): Action[] => {
    const present = entries.filter((entry) => !entry.deleted);
    const restorable = entries.filter((entry) => entry.deleted || (withDeleted && entry.folder));
    const single = entries.length === 1 ? present[0] : undefined;
    const saving = single && !single.folder ? t.download : t.downloadZip;
    const readable = present.length > 0 && mayRead;
    const copyable = readable && (can("s3:PutObject") || canAnywhere("s3:PutObject"));
    const deletable = present.length > 0 && can("s3:DeleteObject");
    const purgeable = withDeleted && mayDeleteVersions && entries.some((entry) => !entry.lock);
    const reading = offer(readable, saving, Download, () => download(present));
    if (past) {
      return [
        ...reading,
        ...offer(single && past.restoreDialog, t.restore, ArchiveRestore, () => single && rollBack(single)),
      ];
    }
    return [
      reading,
      offer(single && readable, t.share, Link, () => single && share(single)),
      offer(copyable && deletable, single ? t.renameOrMove : t.move, FolderInput, () => transfer(present, true)),
      offer(copyable, common.copy, Copy, () => transfer(present, false)),
      offer(restorable.length && mayDeleteVersions, t.restore, ArchiveRestore, () => restore(restorable)),
      offer(deletable, common.delete, Trash2, () => remove(present), true),
      offer(purgeable, t.deletePermanently, Shredder, () => purge(entries), true),
    ].flat();
  };

  return {
    dialog,
    open,
    can,
    mayDeleteVersions,
    for: actionsFor,
    share,
    restore,
    rollBack,
    downloadFolder: () => download([]).catch(showFailure),
  };
}

export function ActionItems({ actions }: { actions: Action[] }) {
  if (actions.length === 0) return <Menu.Item disabled>{t.noActions}</Menu.Item>;
  return actions.map(({ label, icon: Icon, run, destructive }) => (
    <Menu.Item key={label} leftSection={<Icon />} color={destructive ? "red" : undefined} onClick={run}>
      {label}
    </Menu.Item>
  ));
}
