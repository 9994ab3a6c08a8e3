import { KeyRound } from "lucide-react";
import { Empty } from "../ui/Empty";
import { Page } from "../ui/Page";
import { useDialog, useRequestedAction } from "../ui/useDialog";
import Connect from "./Connect";
import CreateKey from "./CreateKey";
import { CreateKeyButton } from "./CreateKeyButton";
import { KeyTable } from "./KeyList";
import { t } from "./texts";
import { useOwnKeys } from "./useOwnKeys";

export default function Keys() {
  const owner = useOwnKeys();
  const [dialog, open] = useDialog();
  useRequestedAction("create", () => open((close) => owner && <CreateKey {...owner} onClose={close} />));
  return (
    <Page title={t.myKeys} description={t.purpose} actions={owner && <CreateKeyButton {...owner} />}>
      {owner ? <KeyTable {...owner} /> : <Empty icon={KeyRound} title={t.roleSession} text={t.roleSessionText} />}
      <Connect />
      {dialog}
    </Page>
  );
}
