import { Group, Menu, Text } from "@mantine/core";
import { KeyRound } from "lucide-react";
import { admin, answer } from "../api/admin";
import { usePages } from "../api/queries";
import { useSession } from "../session/useSession";
import { CopyIcon } from "../ui/Command";
import { type Column, DataTable } from "../ui/DataTable";
import { useDialog } from "../ui/Dialog";
import { Empty } from "../ui/Empty";
import { act } from "../ui/notices";
import { Section } from "../ui/Page";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { Name, State, Time } from "../ui/values";
import { CreateKeyButton } from "./CreateKey";
import { DeleteKey, type Key, pathOf, RenameKey, RotateKey, titleOf } from "./KeyDialogs";
import { t } from "./texts";
import type { KeyOwner } from "./useOwnKeys";

/** A titled card with the keys of a user, or without one, of the account itself. */
export function KeyList(owner: KeyOwner) {
  return (
    <Section title={t.keys} actions={<CreateKeyButton {...owner} variant="default" />}>
      <KeyTable {...owner} />
    </Section>
  );
}

export function KeyTable({ account, user }: KeyOwner) {
  const { sender, may } = useSession();
  const [dialog, open] = useDialog();
  const rows = usePages(["keys", account, user], (after, signal) =>
    answer(admin.GET("/v1/keys", { params: { query: { account, user, after, limit: 1000 } }, signal })),
  );
  const inUse = (key: Key) => key.accessKey === sender.accessKey;
  const columns: Column<Key>[] = [
    {
      title: common.name,
      cell: (key) => (
        <Group gap="xs" wrap="nowrap">
          <Name>{titleOf(key)}</Name>
          <Text c="dimmed" size="xs" truncate flex={1}>
            {[inUse(key) && t.signedInWith, key.policy && t.limited].filter(Boolean).join(", ")}
          </Text>
        </Group>
      ),
    },
    {
      title: t.accessKey,
      width: 240,
      wideOnly: true,
      cell: (key) => (
        <Group gap={4} wrap="nowrap" ff="monospace" fz={13}>
          <Name>{key.accessKey}</Name>
          <CopyIcon text={key.accessKey} />
        </Group>
      ),
    },
    { title: t.state, width: 130, cell: (key) => <KeyState of={key} /> },
    { title: t.lastUsed, width: 180, wideOnly: true, cell: (key) => <LastUse of={key} /> },
    {
      title: t.expires,
      width: 120,
      wideOnly: true,
      cell: (key) => (key.expires ? <Time at={key.expires} /> : t.never),
    },
  ];
  const menu = menuColumn<Key>(titleOf, (key) => (
    <>
      {may("UpdateAccessKey") && (
        <>
          <Menu.Item onClick={() => open((close) => <RenameKey of={key} onClose={close} />)}>{t.rename}</Menu.Item>
          <Menu.Item onClick={() => open((close) => <RotateKey of={key} onClose={close} />)}>{t.rotate}</Menu.Item>
          <Menu.Item disabled={inUse(key)} onClick={() => toggle(key)}>
            {key.enabled ? t.deactivate : t.activate}
          </Menu.Item>
        </>
      )}
      {may("DeleteAccessKey") && (
        <Menu.Item
          color="red"
          disabled={inUse(key)}
          onClick={() => open((close) => <DeleteKey of={key} onClose={close} />)}
        >
          {common.delete}
        </Menu.Item>
      )}
    </>
  ));
  return (
    <>
      <DataTable
        label={t.keys}
        rows={rows}
        rowKey={(key) => key.accessKey}
        columns={may("UpdateAccessKey") || may("DeleteAccessKey") ? [...columns, menu] : columns}
        empty={<Empty icon={KeyRound} title={t.none} text={t.noneText} />}
      />
      {dialog}
    </>
  );
}

function toggle(key: Key) {
  const enable = () => admin.POST("/v1/keys/{accessKey}/enable", pathOf(key));
  const disable = () => admin.POST("/v1/keys/{accessKey}/disable", pathOf(key));
  return key.enabled
    ? act(disable, t.deactivated(titleOf(key)), enable)
    : act(enable, t.activated(titleOf(key)), disable);
}

function KeyState({ of: key }: { of: Key }) {
  if (!key.enabled) return <State tone="neutral">{t.inactive}</State>;
  if (key.expires && new Date(key.expires) <= new Date()) return <State tone="warning">{t.expired}</State>;
  return <State tone="good">{t.active}</State>;
}

function LastUse({ of: key }: { of: Key }) {
  if (!key.lastUsed) return t.never;
  return (
    <Text component="div" lh={1.2}>
      <Time at={key.lastUsed} />
      <Text size="xs" c="dimmed" truncate title={key.lastUsedFrom}>
        {key.lastUsedFrom && t.usedFrom(key.lastUsedFor, key.lastUsedFrom)}
      </Text>
    </Text>
  );
}
