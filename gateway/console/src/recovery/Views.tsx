import { Anchor, Menu, Text, TextInput } from "@mantine/core";
import { useState } from "react";
import { Link } from "react-router";
import { admin, type Schema, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { explorerAt } from "../explorer/names";
import { exactTime } from "../language/format";
import { shell } from "../ui/Command";
import { timeColumn } from "../ui/columns";
import { type Column, DataTable } from "../ui/DataTable";
import { FormDialog } from "../ui/Dialog";
import { Section } from "../ui/Page";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { useDialog } from "../ui/useDialog";
import { Name } from "../ui/values";
import { about, deleteView, useMay } from "./queries";
import { t } from "./texts";

type View = Schema["ListedView"];

export function Views({ bucket, own }: { bucket: string; own: boolean }) {
  const rows = rowsOf(useAdmin("get", "/v1/buckets/{bucket}/views", about(bucket)), (page) => page.items);
  const may = useMay(bucket);
  const [dialog, open] = useDialog();
  const nameCell = ({ name, at }: View) =>
    own ? (
      <Anchor component={Link} to={explorerAt(bucket, { at })} miw={0} display="flex">
        <Name>{name}</Name>
      </Anchor>
    ) : (
      <Name>{name}</Name>
    );
  const columns: Column<View>[] = [
    { title: common.name, cell: nameCell, sortBy: (view) => view.name },
    { title: t.moment, cell: (view) => exactTime(view.at), sortBy: (view) => view.at },
    timeColumn(t.expires, (view) => view.expires),
  ];
  const remove = ({ name }: View) =>
    open((close) => (
      <FormDialog
        title={t.deleteView(name)}
        submit={common.delete}
        destructive
        command={shell("coffer admin bucket view delete", name)}
        onSubmit={() => deleteView(name)}
        onClose={close}
      >
        <Text>{t.deleteViewText}</Text>
      </FormDialog>
    ));
  const menu = menuColumn<View>(
    (view) => view.name,
    (view) => (
      <Menu.Item color="red" onClick={() => remove(view)}>
        {common.delete}
      </Menu.Item>
    ),
  );
  if (!rows.items?.length && !rows.error) return null;
  return (
    <Section title={t.views} description={t.viewText}>
      <DataTable
        label={t.views}
        rows={rows}
        rowKey={(view) => view.name}
        columns={may("DeleteBucketView") ? [...columns, menu] : columns}
        empty={null}
      />
      {dialog}
    </Section>
  );
}

export function CreateView({ bucket, at, onClose }: { bucket: string; at: string; onClose: () => void }) {
  const [typed, setTyped] = useState("");
  const name = typed.trim();
  return (
    <FormDialog
      title={t.createView}
      submit={common.create}
      disabled={!name}
      command={shell("coffer admin bucket view create", bucket, "--at", at, "--as", name)}
      onSubmit={() => admin.POST("/v1/buckets/{bucket}/views", { ...about(bucket), body: { name, at } })}
      onClose={onClose}
    >
      <Text>
        {t.viewText} {t.viewShows(exactTime(at))}
      </Text>
      <TextInput label={common.name} value={typed} onChange={(event) => setTyped(event.target.value)} data-autofocus />
    </FormDialog>
  );
}
