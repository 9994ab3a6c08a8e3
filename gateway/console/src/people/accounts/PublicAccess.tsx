import { Checkbox } from "@mantine/core";
import { admin, answer, type Schema, useAdmin } from "../../api/admin";
import { revised } from "../../api/revisions";
import { Lines } from "../../bucket-settings/fields";
import { t as settings } from "../../bucket-settings/texts";
import { useSession } from "../../session/useSession";
import { Loaded } from "../../ui/Loaded";
import { Section } from "../../ui/Page";
import { RevisedDialog } from "../../ui/RevisedDialog";
import { common } from "../../ui/texts";
import { useForm } from "../../ui/useForm";
import { type Open, SectionButton } from "../parts";
import { t } from "../texts";
import { inAccount, setBlock } from "./changes";

const ROUTE = "/v1/accounts/{account}/public-access-block";

const FLAGS = ["blockPublicPolicy", "restrictPublicBuckets", "blockPublicAcls", "ignorePublicAcls"] as const;

export function PublicAccess({ account, open }: { account: string; open: Open }) {
  const query = useAdmin("get", ROUTE, inAccount(account));
  const stored = query.data;
  const edit = useSession().may("PutAccountBlock") && stored && (
    <SectionButton onClick={() => open((close) => <EditBlock account={account} stored={stored} onClose={close} />)}>
      {common.edit}
    </SectionButton>
  );
  return (
    <Section title={t.publicAccess} description={t.publicAccessPurpose} actions={edit}>
      <Loaded query={query} height={22}>
        {(block) => <Lines lines={FLAGS.filter((flag) => block[flag]).map((flag) => settings[flag])} none={t.off} />}
      </Loaded>
    </Section>
  );
}

interface EditProps {
  account: string;
  stored: Schema["AccountBlock"];
  onClose: () => void;
}

function EditBlock({ account, stored: { revision, ...before }, onClose }: EditProps) {
  const { values: block, flag: bind } = useForm(before);
  const { command, run } = setBlock(account, block);
  return (
    <RevisedDialog
      title={t.publicAccess}
      submit={common.save}
      onClose={onClose}
      command={command}
      revision={revision}
      read={() => answer(admin.GET(ROUTE, inAccount(account))).then(revised)}
      mine={block}
      onSubmit={run}
    >
      {FLAGS.map((flag) => (
        <Checkbox key={flag} label={settings[flag]} {...bind(flag)} />
      ))}
    </RevisedDialog>
  );
}
