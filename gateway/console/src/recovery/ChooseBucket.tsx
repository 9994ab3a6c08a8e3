import { TextInput } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useState } from "react";
import { admin, answer, type Schema } from "../api/admin";
import { rowsOf, usePages } from "../api/queries";
import { t as buckets } from "../buckets/texts";
import { formerName, withoutTenant } from "../buckets/useBucket";
import { recoveryAddress, useDeletedBuckets, windowAddress } from "../buckets/useBuckets";
import { useSession } from "../session/useSession";
import { textColumn, timeColumn } from "../ui/columns";
import { DataTable } from "../ui/DataTable";
import { Dialog } from "../ui/Dialog";
import { common } from "../ui/texts";
import { t } from "./texts";

export type RecoveryTask = keyof typeof t.choose;

/** The first step of a task that concerns one bucket. It lists all buckets that the person uses or oversees. */
export default function ChooseBucket({ task, onClose }: { task: RecoveryTask; onClose: () => void }) {
  const [typed, setTyped] = useState("");
  const [prefix] = useDebouncedValue(typed.trim(), 200);
  return (
    <Dialog title={t.choose[task]} onClose={onClose}>
      <TextInput
        type="search"
        aria-label={buckets.filterByPrefix}
        placeholder={buckets.filterByPrefix}
        data-autofocus
        value={typed}
        onChange={(event) => setTyped(event.target.value)}
      />
      {task === "undelete" ? (
        <Deleted prefix={prefix} />
      ) : (
        <Live prefix={prefix} to={task === "window" ? windowAddress : recoveryAddress} />
      )}
    </Dialog>
  );
}

function Live({ prefix, to }: { prefix: string; to: (bucket: string) => string }) {
  const { may, sender } = useSession();
  const rows = usePages(["bucket-names", prefix], async (after, signal) => {
    const request = { params: { query: { prefix, after } }, signal };
    if (!may("ListBuckets")) {
      const { items, next } = await answer(admin.GET("/v1/own-buckets", request));
      return { next, items: items.map(({ name }) => name) };
    }
    const { items, next } = await answer(admin.GET("/v1/buckets", request));
    return {
      next,
      items: items.map(({ name, ownerId }) => (ownerId === sender.accountId ? withoutTenant(name) : name)),
    };
  });
  return (
    <DataTable<string>
      label={buckets.buckets}
      rows={rows}
      rowKey={(name) => name}
      columns={[textColumn(common.name, (name) => name, { to: (name) => to(name) })]}
      empty={prefix ? buckets.noMatch : buckets.none}
    />
  );
}

function Deleted({ prefix }: { prefix: string }) {
  const { accountId } = useSession().sender;
  const rows = rowsOf(useDeletedBuckets(), (items) =>
    items.filter(({ bucket, name }) => bucket.startsWith(prefix) || name.startsWith(prefix)),
  );
  return (
    <DataTable<Schema["DeletedBucket"]>
      label={t.deletedBuckets}
      rows={rows}
      rowKey={({ bucket }) => bucket}
      columns={[
        textColumn(common.name, ({ bucket, name, owner }) => (owner === accountId ? name : formerName(bucket)), {
          to: ({ bucket, owner }) => recoveryAddress(owner === accountId ? withoutTenant(bucket) : bucket),
        }),
        timeColumn(t.deleted, (row) => row.deleted, { wideOnly: false }),
      ]}
      empty={prefix ? buckets.noMatch : t.noDeletedBuckets}
    />
  );
}
