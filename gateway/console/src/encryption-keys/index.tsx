import { Button, Menu } from "@mantine/core";
import { KeySquare } from "lucide-react";
import { useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { useSession } from "../session/useSession";
import { CopyIcon } from "../ui/Command";
import { stateColumn, textColumn } from "../ui/columns";
import { DataTable } from "../ui/DataTable";
import { Empty } from "../ui/Empty";
import { Page } from "../ui/Page";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { useDialog } from "../ui/useDialog";
import type { Tone } from "../ui/values";
import { Warning } from "../ui/Warning";
import { actionsOf, ChangeKey, CreateKey, type Key, nameOf } from "./dialogs";
import { EncryptionStatus } from "./Status";
import { t } from "./texts";

const LIVE = { refetchInterval: 5000 };
const usersOf = ({ users }: Key) =>
  users === "anybody" || users === "every-account" ? t.scopes[users] : users.replaceAll(",", ", ");

export default function EncryptionKeys() {
  const changes = useSession().may("CreateMasterKey");
  const [dialog, open] = useDialog();
  const keys = useAdmin("get", "/v1/kms/keys", {}, LIVE);
  const rewraps = useAdmin("get", "/v1/kms/rewraps", {}, LIVE).data?.items;
  const { items = [], hasRootKey = false } = keys.data ?? {};
  const rewrapOf = (key: Key, state: string) => rewraps?.find((one) => one.keyId === key.keyId && one.state === state);
  const stateOf = (key: Key): [Tone, string] =>
    !key.enabled ? ["bad", t.disabled] : rewrapOf(key, "running") ? ["neutral", t.rewrapping] : ["good", t.enabled];
  const menu = menuColumn<Key>(nameOf, (key) =>
    actionsOf(key, hasRootKey).map((action) => (
      <Menu.Item key={action} onClick={() => open((close) => <ChangeKey action={action} of={key} onClose={close} />)}>
        {t[action]}
      </Menu.Item>
    )),
  );
  const create = <Button onClick={() => open((close) => <CreateKey onClose={close} />)}>{t.create}</Button>;
  return (
    <Page title={t.title} description={t.about} actions={changes && hasRootKey && create}>
      {keys.data && !hasRootKey && <Warning title={t.readOnly}>{t.readOnlyText}</Warning>}
      {keys.data?.needsRewrap && <Warning title={t.earlierRootKey}>{t.earlierRootKeyText}</Warning>}
      {items.map((key) => {
        const stopped = rewrapOf(key, "stopped");
        const retry = () => open((close) => <ChangeKey action="rewrap" of={key} onClose={close} />);
        return (
          stopped && (
            <Warning key={key.keyId}>
              {t.stopped(nameOf(key), stopped.reason)}
              {changes && actionsOf(key, hasRootKey).includes("rewrap") && (
                <Button size="xs" variant="default" display="block" mt="xs" onClick={retry}>
                  {t.rewrap}
                </Button>
              )}
            </Warning>
          )
        );
      })}
      <EncryptionStatus />
      <DataTable<Key>
        label={t.title}
        rows={rowsOf(keys, () => items)}
        rowKey={(key) => key.keyId}
        empty={<Empty icon={KeySquare} title={t.none} text={t.noneText} />}
        columns={[
          textColumn(common.name, nameOf),
          textColumn(t.description, (key) => t.builtIn[key.alias] ?? key.description, { wideOnly: true }),
          textColumn(t.users, usersOf, { width: 170, wideOnly: true }),
          textColumn(t.versions, (key) => [...new Set(key.dataVersions.split(".."))].join("–"), {
            width: 150,
            wideOnly: true,
          }),
          stateColumn(t.state, stateOf),
          { title: "ARN", width: 56, wideOnly: true, cell: ({ arn }) => <CopyIcon text={arn} /> },
          { ...menu, cell: (key) => changes && actionsOf(key, hasRootKey).length > 0 && menu.cell(key) },
        ]}
      />
      {dialog}
    </Page>
  );
}
