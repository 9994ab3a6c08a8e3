import { KeyRound } from "lucide-react";
import { Empty } from "../ui/Empty";
import { Page } from "../ui/Page";
import Connect from "./Connect";
import { CreateKeyButton } from "./CreateKey";
import { KeyTable } from "./KeyList";
import { t } from "./texts";
import { useOwnKeys } from "./useOwnKeys";

export default function Keys() {
  const owner = useOwnKeys();
  return (
    <Page title={t.myKeys} description={t.purpose} actions={owner && <CreateKeyButton {...owner} />}>
      {owner ? <KeyTable {...owner} /> : <Empty icon={KeyRound} title={t.roleSession} text={t.roleSessionText} />}
      <Connect />
    </Page>
  );
}
