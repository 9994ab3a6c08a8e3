import { Button, Checkbox, Menu, Text } from "@mantine/core";
import { useState } from "react";
import { admin, answer, type Schema } from "../api/admin";
import { isRefusal } from "../api/http";
import { usePages } from "../api/queries";
import { s3 } from "../api/s3";
import { Warning } from "../bucket-settings/fields";
import { shell } from "../ui/Command";
import { bytesColumn, stateColumn, textColumn, timeColumn } from "../ui/columns";
import { type Column, DataTable } from "../ui/DataTable";
import { FormDialog } from "../ui/Dialog";
import { showDone } from "../ui/notices";
import { Section } from "../ui/Page";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { useDialog } from "../ui/useDialog";
import { t } from "./texts";

type Upload = Schema["UnfinishedUpload"];

/** The store decides, because the browser's clock may be wrong and the list may be old. */
const mayRun = ({ idle }: Upload) => !idle;

const page = (bucket: string, after: string | undefined, signal: AbortSignal) =>
  answer(
    admin.GET("/v1/buckets/{bucket}/uploads", { params: { path: { bucket }, query: { after, limit: 100 } }, signal }),
  );

const COLUMNS: Column<Upload>[] = [
  textColumn(common.name, (row) => row.key),
  stateColumn(t.state, (row) => (mayRun(row) ? ["neutral", t.mayRun] : ["warning", t.idle]), {
    width: 190,
    wideOnly: true,
  }),
  bytesColumn(t.size, (row) => row.bytes),
  timeColumn(t.begun, (row) => row.begun),
  timeColumn(t.lastActive, (row) => row.lastActive),
];

export function UnfinishedUploads({ bucket, mayRemove }: { bucket: string; mayRemove: boolean }) {
  const rows = usePages(["unfinished", bucket], (after, signal) => page(bucket, after, signal));
  const [dialog, open] = useDialog();
  const ask = (one?: Upload) => open((close) => <Remove bucket={bucket} one={one} onClose={close} />);
  const menu = menuColumn<Upload>(
    (row) => row.key,
    (row) => (
      <Menu.Item color="red" onClick={() => ask(row)}>
        {common.remove}
      </Menu.Item>
    ),
  );
  const actions = mayRemove && !!rows.items?.length && (
    <Button variant="default" onClick={() => ask()}>
      {t.removeAll}
    </Button>
  );
  return (
    <Section title={t.unfinished} description={t.unfinishedText} actions={actions}>
      <DataTable
        label={t.unfinished}
        rows={rows}
        rowKey={(row) => row.uploadId}
        columns={mayRemove ? [...COLUMNS, menu] : COLUMNS}
        empty={<Text>{t.noUnfinished}</Text>}
      />
      {dialog}
    </Section>
  );
}

/** Removes one upload or all. All are listed again, because some may have resumed. Closing the dialog stops the work. */
function Remove({ bucket, one, onClose }: { bucket: string; one?: Upload; onClose: () => void }) {
  const [alsoRunning, setAlsoRunning] = useState(!!one);
  const [stop] = useState(() => new AbortController());
  const { signal } = stop;
  const abort = ({ key, uploadId }: Upload) =>
    s3({ method: "DELETE", bucket, key, query: { uploadId }, action: "s3:AbortMultipartUpload", signal }).then(
      () => 1,
      (error) => (isRefusal(error, "NoSuchUpload") ? 0 : Promise.reject(error)),
    );
  const remove = async () => {
    let [removed, kept] = [0, 0];
    let after: string | undefined;
    do {
      const { items, next } = one ? { items: [one], next: null } : await page(bucket, after, signal);
      for (const upload of items) {
        if (alsoRunning || !mayRun(upload)) removed += await abort(upload);
        else kept++;
      }
      after = next ?? undefined;
    } while (after);
    showDone(`${t.removedUploads(removed)} ${kept ? t.keptUploads(kept) : ""}`);
  };
  const command = shell(
    "aws s3api abort-multipart-upload --bucket",
    bucket,
    ["--key", one?.key ?? "KEY"],
    ["--upload-id", one?.uploadId ?? "ID"],
  );
  return (
    <FormDialog
      title={t.unfinished}
      submit={common.remove}
      destructive
      stoppable
      onSubmit={remove}
      onClose={() => {
        stop.abort();
        onClose();
      }}
      command={one ? command : [shell("coffer admin bucket uploads", bucket), command]}
    >
      <Text>{one ? t.removeOneText(one.key) : t.removeAllText}</Text>
      {!one && <Checkbox label={t.alsoRunning} checked={alsoRunning} onChange={() => setAlsoRunning(!alsoRunning)} />}
      {(one ? mayRun(one) : alsoRunning) && <Warning>{t.runningFails}</Warning>}
    </FormDialog>
  );
}
