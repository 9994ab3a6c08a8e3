import { Checkbox, Text, TextInput } from "@mantine/core";
import { useState } from "react";
import { LinkedNames } from "../sharing/LinkedNames";
import { useRevocation } from "../sharing/useRevocation";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { KeyInput } from "../ui/nameInputs";
import { showDone } from "../ui/notices";
import { common } from "../ui/texts";
import { described } from "./deletions";
import { runJob } from "./job";
import { asFolder, nameOf, parentOf } from "./names";
import { hitsSource, MAX_SINGLE_COPY, newKey, type Transfer, transferEntries, transferFile } from "./store/copying";
import type { Entry } from "./store/listing";
import { t } from "./texts";

interface Props {
  bucket: string;
  prefix: string;
  entries: Entry[];
  move: boolean;
  onMoved: () => void;
  onClose: () => void;
}

/** Renames, moves or copies. One entry gets a new path, and several get a new folder. */
export function TransferDialog({ bucket, prefix, entries, move, onMoved, onClose }: Props) {
  const single = entries.length === 1 ? entries[0] : undefined;
  const file = single?.folder ? undefined : single;
  const from = single?.key ?? prefix;
  const [toBucket, setToBucket] = useState(bucket);
  const [path, setPath] = useState(from);
  const [overwrite, setOverwrite] = useState(false);
  const intoFolder = path === asFolder(path) && path !== from;
  const to = file ? path + (intoFolder ? nameOf(file.key) : "") : asFolder(path);
  const transfer: Transfer = { move, overwrite, bucket, entries, from, toBucket, to };
  const unchanged = toBucket === bucket && to === from;
  const impossible =
    unchanged || entries.some((entry) => entry.folder && hitsSource(transfer, newKey(transfer, entry.key)));
  const nameless = to.startsWith("/") && !from.startsWith("/");
  const links = useRevocation(bucket, move ? entries : []);
  const isWritten = (key: string) =>
    entries.some((entry) =>
      entry.folder ? key.startsWith(newKey(transfer, entry.key)) : key === newKey(transfer, entry.key),
    );
  const finish = (whole: boolean) => {
    if (whole && move) onMoved();
    links.finish(whole);
  };
  const done = move ? t.movedFiles : t.copiedFiles;

  const submit = async () => {
    if (file && file.size <= MAX_SINGLE_COPY) {
      await transferFile(transfer, file);
      showDone(done(1));
      finish(true);
    } else {
      const running = runJob({
        title: move ? t.moving : t.copying,
        work: (job) => transferEntries(transfer, job),
        done,
      });
      void running.then(finish);
    }
  };
  const command = entries.map(({ key, folder }) =>
    shell(
      move ? "aws s3 mv" : "aws s3 cp",
      `s3://${bucket}/${key}`,
      `s3://${toBucket}/${newKey(transfer, key)}`,
      folder && "--recursive",
      !overwrite && "--no-overwrite",
    ),
  );
  return (
    <FormDialog
      title={(move ? (single ? t.renameTitle : t.moveTitle) : t.copyTitle)(described(entries, bucket))}
      submit={
        move ? (single && toBucket === bucket && parentOf(to) === parentOf(from) ? t.rename : t.move) : common.copy
      }
      disabled={impossible || nameless || links.isPending}
      command={[...command, ...links.commands]}
      onSubmit={submit}
      onClose={onClose}
    >
      <KeyInput
        bucket={toBucket}
        takesTop
        label={single ? t.newPath : t.targetFolder}
        description={file ? t.newPathHint : t.targetFolderHint}
        error={nameless ? t.leadingSlash : impossible && !unchanged && t.intoItself}
        data-autofocus
        value={path}
        onChange={setPath}
        onFocusCapture={({ target }) => {
          if (single && path === from) {
            const ending = /(?<=[^/])\.[^./]*$|\/$/.exec(from)?.[0] ?? "";
            target.setSelectionRange(target.value.length - nameOf(from).length, target.value.length - ending.length);
          }
        }}
      />
      <TextInput
        label={t.bucket}
        required
        value={toBucket}
        onChange={(event) => setToBucket(event.target.value.trim())}
      />
      <Checkbox label={t.overwrite} checked={overwrite} onChange={(event) => setOverwrite(event.target.checked)} />
      {links.field}
      {toBucket === bucket && !impossible && <LinkedNames bucket={bucket} isWritten={isWritten} />}
      <Text size="sm" c="dimmed">
        {t.transferNote}
      </Text>
    </FormDialog>
  );
}
