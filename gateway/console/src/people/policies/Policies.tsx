import { SegmentedControl } from "@mantine/core";
import { FileLock2 } from "lucide-react";
import { useState } from "react";
import { useNavigate } from "react-router";
import { admin, answer, type Schema, useAdmin } from "../../api/admin";
import type { Revised } from "../../api/revisions";
import { count } from "../../language/format";
import { useSession } from "../../session/useSession";
import { textColumn } from "../../ui/columns";
import { type Column, DataTable } from "../../ui/DataTable";
import { FormDialog } from "../../ui/Dialog";
import { JsonEditor } from "../../ui/JsonEditor";
import { Loaded } from "../../ui/Loaded";
import { Section } from "../../ui/Page";
import { common } from "../../ui/texts";
import { useDialog } from "../../ui/useDialog";
import { useParameter } from "../../ui/useParameter";
import { Facts } from "../../ui/values";
import { createPolicy, updatePolicy } from "../changes";
import { DeleteItem } from "../dialogs";
import { EntityList } from "../EntityList";
import { EntityPage } from "../EntityPage";
import { about, type HolderKind, KINDS, listOf, pageOf, ROUTES, useAccount, useEntity } from "../entity";
import { DescriptionField, NameField } from "../fields";
import { Copyable, Hint, known, SectionButton } from "../parts";
import { t } from "../texts";
import { submitting } from "../useChanges";
import { PolicyComposer } from "./PolicyComposer";
import { EditDocument } from "./PolicyEditor";
import { pretty } from "./templates";

export function Policies() {
  const account = useAccount();
  const [origin, setOrigin] = useParameter("origin");
  const builtIn = origin === "built-in";
  return (
    <EntityList<Schema["ListedPolicy"]>
      kind="policy"
      icon={FileLock2}
      variant={origin}
      readOnly={builtIn}
      fetchPage={(query) =>
        answer(admin.GET(KINDS.policy.list, { params: { path: { account }, query: { ...query, builtIn } } }))
      }
      columns={[]}
      creation={(close) => <CreatePolicy account={account} onClose={close} />}
    >
      <SegmentedControl
        aria-label={t.policy.many}
        data={[
          { value: "own", label: t.ownPolicies },
          { value: "built-in", label: t.builtIn },
        ]}
        value={builtIn ? origin : "own"}
        onChange={(chosen) => setOrigin(chosen === "own" ? "" : chosen)}
      />
    </EntityList>
  );
}

function CreatePolicy({ account, onClose }: { account: string; onClose: () => void }) {
  const navigate = useNavigate();
  const [name, setName] = useState("");
  const [description, setDescription] = useState("");
  const [document, setDocument] = useState("");
  const policy = { kind: "policy", account, name: name.trim() } as const;
  return (
    <FormDialog
      title={t.policy.create}
      size="xl"
      submit={common.create}
      onClose={onClose}
      onDone={() => navigate(pageOf(policy))}
      {...submitting(createPolicy(policy, description, document))}
    >
      <NameField value={name} onChange={setName} />
      <DescriptionField value={description} onChange={setDescription} />
      <PolicyComposer account={account} value={document} onChange={setDocument} />
    </FormDialog>
  );
}

export function PolicyPage() {
  const policy = useEntity("policy");
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const query = useAdmin("get", ROUTES.policy, about(policy));
  const own = query.data?.builtIn === false;
  const edit = (stored: Revised<object>) =>
    open((close) => (
      <EditDocument
        name={policy.name}
        stored={stored}
        read={() => answer(admin.GET(ROUTES.policy, about(policy)))}
        change={(text) => updatePolicy(policy, text)}
        onClose={close}
      />
    ));
  return (
    <EntityPage
      entity={policy}
      menu={
        own &&
        may("DeletePolicy") && (
          <DeleteItem entity={policy} open={open} next={listOf(policy)} inUse={!!query.data?.attachments} />
        )
      }
    >
      <Loaded query={query} height={320}>
        {(shown) => (
          <>
            <Section title={t.details}>
              <Facts
                facts={[
                  !!shown.description && [t.description, shown.description],
                  [t.type, shown.builtIn ? t.builtIn : t.managed],
                  ["ARN", <Copyable key="arn">{shown.arn}</Copyable>],
                ]}
              />
            </Section>
            <AttachedTo account={policy.account} {...shown} />
            <Section
              title={t.document}
              actions={
                own && may("UpdatePolicy") && <SectionButton onClick={() => edit(shown)}>{common.edit}</SectionButton>
              }
            >
              <JsonEditor label={t.document} value={pretty(shown.document)} />
            </Section>
          </>
        )}
      </Loaded>
      {dialog}
    </EntityPage>
  );
}

function AttachedTo({ account, attachments, attachedTo }: Schema["ShownPolicy"] & { account: string }) {
  const rows = attachedTo.map((use) => ({ ...use, account, kind: use.kind as HolderKind }));
  const columns: Column<(typeof rows)[number]>[] = [
    textColumn(common.name, (row) => row.name, { to: pageOf }),
    textColumn(t.type, (row) => t[row.kind].one + (row.boundary ? ` · ${t.uses.boundary}` : "")),
  ];
  return (
    <Section title={t.attachedTo} description={attachments === 0 && t.unattached}>
      {rows[0] && <DataTable label={t.attachedTo} rows={known(rows)} rowKey={pageOf} columns={columns} empty={null} />}
      {attachments > rows.length && <Hint>{t.notShown(count(attachments - rows.length))}</Hint>}
    </Section>
  );
}
