import { Group, Menu, Text } from "@mantine/core";
import { KeyRound } from "lucide-react";
import { admin, answer } from "../api/admin";
import { usePages } from "../api/queries";
import { useSession } from "../session/useSession";
import { CopyIcon } from "../ui/Command";
import { stateColumn, timeColumn } from "../ui/columns";
import { type Column, DataTable } from "../ui/DataTable";
import { Empty } from "../ui/Empty";
import { act } from "../ui/notices";
import { Section } from "../ui/Page";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { useDialog } from "../ui/useDialog";
import { Name, Time, type Tone } from "../ui/values";
import { CreateKeyButton } from "./CreateKeyButton";
import { ChangeReach, DeleteKey, type Key, KeyPolicy, pathOf, RenameKey, RotateKey, titleOf } from "./KeyDialogs";
import { reachColumn } from "./Reach";
import { t } from "./texts";
import { type KeyOwner, useMayForKeys } from "./useOwnKeys";

/** A titled card with the keys of a user, or without one, of the account itself. */
export function KeyList(owner: KeyOwner) {
  return (
    <Section title={t.keys} actions={<CreateKeyButton {...owner} variant="default" />}>
      <KeyTable {...owner} />
    </Section>
  );
}

export function KeyTable({ account, user }: KeyOwner) {
  const { sender } = useSession();
  const mayCreate = useMayForKeys({ account, user }, "CreateAccessKey");
  const mayUpdate = useMayForKeys({ account, user }, "UpdateAccessKey");
  const mayDelete = useMayForKeys({ account, user }, "DeleteAccessKey");

  const [dialog, open] = useDialog();
  const rows = usePages(["keys", account, user], (after, signal) =>
    answer(admin.GET("/v1/keys", { params: { query: { account, user, after, limit: 1000 } }, signal })),
  );
  const inUse = (key: Key) => key.accessKey === sender.accessKey;
  const columns: Column<Key>[] = [
    {
      title: common.name,
      sortBy: titleOf,
      cell: (key) => (
        <Text component="div" lh={1.2}>
          <Name>{titleOf(key)}</Name>
          <Text c="dimmed" size="xs" truncate>
            {inUse(key) ? t.signedInWith : stateOf(key)[0] !== "good" && stateOf(key)[1]}
          </Text>
        </Text>
      ),
    },
    reachColumn(),
    {
      title: t.accessKey,
      sortBy: (key) => key.accessKey,
      width: 225,
      wideOnly: true,
      cell: (key) => (
        <Group gap={4} wrap="nowrap" ff="monospace" fz={13}>
          <Name>{key.accessKey}</Name>
          <CopyIcon text={key.accessKey} />
        </Group>
      ),
    },
    stateColumn(t.state, stateOf, { width: 130, wideOnly: true }),
    timeColumn(t.lastUsed, (key) => key.lastUsed, { width: 150, cell: (key) => <LastUse of={key} /> }),
    timeColumn(t.expires, (key) => key.expires, { width: 124 }),
  ];
  const menu = menuColumn<Key>(titleOf, (key) => (
    <>
      <Menu.Item disabled={!key.policy} onClick={() => open((close) => <KeyPolicy of={key} onClose={close} />)}>
        {t.showPolicy}
      </Menu.Item>
      {mayUpdate && (
        <>
          <Menu.Item onClick={() => open((close) => <RenameKey of={key} onClose={close} />)}>{t.rename}</Menu.Item>
          {mayCreate && !key.configured && (
            <>
              <Menu.Item
                disabled={inUse(key)}
                onClick={() => open((close) => <ChangeReach of={key} onClose={close} />)}
              >
                {t.changePermissions}
              </Menu.Item>
              <Menu.Item onClick={() => open((close) => <RotateKey of={key} onClose={close} />)}>{t.rotate}</Menu.Item>
            </>
          )}
          <Menu.Item disabled={inUse(key)} onClick={() => toggle(key)}>
            {key.enabled ? t.deactivate : t.activate}
          </Menu.Item>
        </>
      )}
      {mayDelete && (
        <Menu.Item
          color="red"
          disabled={inUse(key)}
          onClick={() => open((close) => <DeleteKey of={key} onClose={close} />)}
        >
          {common.delete}
        </Menu.Item>
      )}
      {inUse(key) && (mayUpdate || mayDelete) && <Menu.Label maw={260}>{t.keptForSession}</Menu.Label>}
    </>
  ));
  return (
    <>
      <DataTable
        label={t.keys}
        rows={rows}
        rowKey={(key) => key.accessKey}
        columns={[...columns, menu]}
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

function stateOf(key: Key): [Tone, string] {
  if (!key.enabled) return ["neutral", t.inactive];
  return key.expires && new Date(key.expires) <= new Date() ? ["warning", t.expired] : ["good", t.active];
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
