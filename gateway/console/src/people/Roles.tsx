import { VenetianMask } from "lucide-react";
import { useState } from "react";
import { useNavigate } from "react-router";
import { admin, answer, type Schema, useAdmin } from "../api/admin";
import { duration } from "../language/format";
import { useSession } from "../session/useSession";
import { FormDialog } from "../ui/Dialog";
import { JsonEditor } from "../ui/JsonEditor";
import { Loaded } from "../ui/Loaded";
import { Section } from "../ui/Page";
import { common } from "../ui/texts";
import { useDialog } from "../ui/useDialog";
import { useForm } from "../ui/useForm";
import { Facts, Time } from "../ui/values";
import { attach, createRole, setTrustPolicy } from "./changes";
import { DeleteItem, RevokeItem } from "./dialogs";
import { EntityList } from "./EntityList";
import { EntityPage } from "./EntityPage";
import { about, KINDS, listOf, pageOf, ROUTES, useAccount, useEntity } from "./entity";
import { DescriptionField, NameField, NamesPicker } from "./fields";
import { Copyable, createdColumn, Hint, SectionButton } from "./parts";
import { Permissions } from "./policies/Permissions";
import { EditDocument, PolicyEditor } from "./policies/PolicyEditor";
import { pretty, trustInAccount } from "./policies/templates";
import { t } from "./texts";
import { useChanges } from "./useChanges";

export function Roles() {
  const account = useAccount();
  return (
    <EntityList<Schema["ListedRole"]>
      kind="role"
      icon={VenetianMask}
      fetchPage={(query) => answer(admin.GET(KINDS.role.list, { params: { path: { account }, query } }))}
      columns={[createdColumn]}
      creation={(close) => <CreateRole account={account} onClose={close} />}
    />
  );
}

function useAccountId(account: string): string | undefined {
  const { sender } = useSession();
  const own = account === sender.account;
  const { data } = useAdmin("get", "/v1/accounts/{account}", { params: { path: { account } } }, { enabled: !own });
  return own ? sender.accountId : data?.accountId;
}

function CreateRole({ account, onClose }: { account: string; onClose: () => void }) {
  const { may } = useSession();
  const navigate = useNavigate();
  const accountId = useAccountId(account);
  const { values, value } = useForm({ name: "", description: "", policies: [] as string[] });
  const { name, description, policies } = values;
  const [edited, setEdited] = useState<string>();
  const trust = edited ?? (accountId ? trustInAccount(accountId) : "");
  const role = { kind: "role", account, name: name.trim() } as const;
  const creation = createRole(role, description, trust);
  const { form, isDone } = useChanges([creation, ...policies.map((policy) => attach(role, policy))]);
  const created = isDone(creation);
  return (
    <FormDialog
      title={t.role.create}
      size="lg"
      submit={common.create}
      onClose={onClose}
      onDone={() => navigate(pageOf(role))}
      {...form}
    >
      <NameField {...value("name")} disabled={created} />
      <DescriptionField {...value("description")} disabled={created} />
      {may("AttachRolePolicy") && <NamesPicker kind="policy" account={account} {...value("policies")} />}
      <PolicyEditor trust value={trust} onChange={created ? undefined : setEdited} />
      {edited === undefined && <Hint>{t.trustAtFirst}</Hint>}
      {created && <Hint>{t.partlyDone}</Hint>}
    </FormDialog>
  );
}

const trustOf = ({ trustPolicy, revision }: Schema["ShownRole"]) => ({ document: trustPolicy, revision });

export function RolePage() {
  const role = useEntity("role");
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const query = useAdmin("get", ROUTES.role, about(role));
  const menu = (may("RevokeRoleSessions") || may("DeleteRole")) && (
    <>
      {may("RevokeRoleSessions") && <RevokeItem holder={role} open={open} />}
      <DeleteItem entity={role} open={open} next={listOf(role)} />
    </>
  );
  const edit = (shown: Schema["ShownRole"]) =>
    open((close) => (
      <EditDocument
        trust
        name={role.name}
        stored={trustOf(shown)}
        read={async () => trustOf(await answer(admin.GET(ROUTES.role, about(role))))}
        change={(text) => setTrustPolicy(role, text)}
        onClose={close}
      />
    ));
  return (
    <EntityPage entity={role} menu={menu}>
      <Loaded query={query} height={320}>
        {(shown) => (
          <>
            <Section title={t.details}>
              <Facts
                facts={[
                  !!shown.description && [t.description, shown.description],
                  [t.longestSession, duration(shown.maxSessionSeconds)],
                  [t.created, <Time key="created" at={shown.created} />],
                  ["ARN", <Copyable key="arn">{shown.arn}</Copyable>],
                ]}
              />
            </Section>
            <Permissions holder={role} shown={shown} open={open} />
            <Section
              title={t.trustPolicy}
              description={t.trustPurpose}
              actions={
                may("PutTrustPolicy") && <SectionButton onClick={() => edit(shown)}>{common.edit}</SectionButton>
              }
            >
              <JsonEditor label={t.trustPolicy} value={pretty(shown.trustPolicy)} />
            </Section>
          </>
        )}
      </Loaded>
      {dialog}
    </EntityPage>
  );
}
