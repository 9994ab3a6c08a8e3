import { Anchor, Menu } from "@mantine/core";
import { useState } from "react";
import { admin, answer, type RouteName, type Schema } from "../../api/admin";
import { NONE, type Revised, replacing } from "../../api/revisions";
import { useSession } from "../../session/useSession";
import { textColumn } from "../../ui/columns";
import { DataTable } from "../../ui/DataTable";
import { Dialog, FormDialog } from "../../ui/Dialog";
import { JsonEditor } from "../../ui/JsonEditor";
import { showFailure } from "../../ui/notices";
import { Section } from "../../ui/Page";
import { RevisedDialog } from "../../ui/RevisedDialog";
import { menuColumn } from "../../ui/RowMenu";
import { common } from "../../ui/texts";
import { useRequestedAction } from "../../ui/useDialog";
import { useParameter } from "../../ui/useParameter";
import { Name } from "../../ui/values";
import { attach, deleteInline, detach, putInline, setBoundary } from "../changes";
import { AddDialog } from "../dialogs";
import { about, type Entity, type Holder, KINDS, pageOf, ROUTES } from "../entity";
import { NameField, NamePicker } from "../fields";
import { OwnAccessWarning, useRemoval } from "../ownAccess";
import { Hint, known, NameLink, type Open, SectionButton } from "../parts";
import { t } from "../texts";
import { type Change, restoring, submitting } from "../useChanges";
import { PolicyComposer } from "./PolicyComposer";
import { EditDocument } from "./PolicyEditor";
import { pretty } from "./templates";

interface Row {
  name: string;
  use: keyof typeof t.uses;
  /** The group through which a user has it. */
  group?: string;
}

interface Props {
  holder: Holder;
  shown: { policies: string[]; inlinePolicies: string[]; boundary?: string; groupPolicies?: Schema["GroupPolicy"][] };
  open: Open;
}

const canHaveBoundary = (holder: Holder): holder is Entity<"user" | "role"> => holder.kind !== "group";

function inlineDocument(holder: Holder, name: string): Promise<Revised<object>> {
  return answer(admin.GET(`${ROUTES[holder.kind]}/inline-policies/{policy}`, about(holder, name)));
}

/** The attached and inline policies of a user, group or role, and its permissions boundary. */
export function Permissions({ holder, shown, open }: Props) {
  const { may } = useSession();
  const { account, kind } = holder;
  const { noun } = KINDS[kind];
  const rows: Row[] = [
    ...shown.policies.map((name) => ({ name, use: "attached" as const })),
    ...shown.inlinePolicies.map((name) => ({ name, use: "inline" as const })),
    ...(shown.groupPolicies ?? []).map((each): Row => ({ ...each, use: each.inline ? "inline" : "attached" })),
    ...(shown.boundary ? [{ name: shown.boundary, use: "boundary" as const }] : []),
  ];
  const attaching = (close: () => void) => (
    <AddDialog
      title={t.attachPolicies}
      kind="policy"
      account={account}
      change={(policy) => attach(holder, policy)}
      mayBePresent={(policy) => shown.policies.includes(policy)}
      onClose={close}
    />
  );
  const writing = (close: () => void) => <AddInline holder={holder} onClose={close} />;
  const openInline = (name: string) =>
    inlineDocument(holder, name).then((stored) => {
      open((close) =>
        may(`Put${noun}Policy`) ? (
          <EditDocument
            name={name}
            stored={stored}
            read={() => inlineDocument(holder, name)}
            change={(text) => putInline(holder, name, text)}
            onClose={close}
          />
        ) : (
          <Dialog title={name} size="xl" onClose={close}>
            <JsonEditor label={t.document} value={pretty(stored.document)} />
          </Dialog>
        ),
      );
    }, showFailure);
  const [requested] = useParameter("policy");
  useRequestedAction("inline", () => void openInline(requested));
  const remove = useRemoval(open);
  const takeAway = (row: Row) => {
    const [change, undo] = removalOf(holder, row);
    return remove(change, t.removeTitle(row.name, holder.name), t.takenAway(row.name, holder.name), undo);
  };
  const groupPage = ({ group }: Row) => group && pageOf({ kind: "group", account, name: group });
  const nameCell = ({ name, use, group }: Row) =>
    (use === "inline" ? group || !may(`Get${noun}Policy`) : !may("GetPolicy")) ? (
      <Name>{name}</Name>
    ) : use === "inline" ? (
      <Anchor component="button" type="button" maw="100%" onClick={() => openInline(name)}>
        <Name>{name}</Name>
      </Anchor>
    ) : (
      <NameLink to={pageOf({ kind: "policy", account, name })}>{name}</NameLink>
    );
  const menu = menuColumn<Row>(
    (row) => row.name,
    (row) => <Menu.Item onClick={() => takeAway(row)}>{common.remove}</Menu.Item>,
  );
  const removal = ({ use }: Row): RouteName =>
    use === "boundary" && noun !== "Group"
      ? `Delete${noun}PermissionsBoundary`
      : `${use === "inline" ? "Delete" : "Detach"}${noun}Policy`;
  const actions = (
    <>
      {may(`Attach${noun}Policy`) && <SectionButton onClick={() => open(attaching)}>{t.attachPolicies}</SectionButton>}
      {may(`Put${noun}Policy`) && <SectionButton onClick={() => open(writing)}>{t.addInline}</SectionButton>}
      {canHaveBoundary(holder) && may(`Put${KINDS[holder.kind].noun}PermissionsBoundary`) && (
        <SectionButton onClick={() => open((close) => <SetBoundary holder={holder} onClose={close} />)}>
          {t.setBoundary}
        </SectionButton>
      )}
    </>
  );
  return (
    <Section title={t.permissions} actions={actions}>
      {rows.length === 0 ? (
        <Hint>{kind === "user" ? t.noPoliciesOfUser : t.noPolicies}</Hint>
      ) : (
        <DataTable<Row>
          label={t.permissions}
          rows={known(rows)}
          rowKey={(row) => `${row.use} ${row.name} ${row.group}`}
          empty={null}
          columns={[
            { title: t.policy.one, cell: nameCell, sortBy: (row) => row.name },
            ...(shown.groupPolicies?.length
              ? [textColumn<Row>(t.fromGroup, (row) => row.group, { to: groupPage, wideOnly: true })]
              : []),
            textColumn(t.type, (row) => t.uses[row.use], {
              width: 120,
              wideOnly: !shown.boundary,
            }),
            { ...menu, cell: (row) => !row.group && may(removal(row)) && menu.cell(row) },
          ]}
        />
      )}
    </Section>
  );
}

/** The change that takes a policy from its holder, and the one that gives it back. */
function removalOf(holder: Holder, { name, use }: Row): [Change, Change] {
  if (use === "attached") return [detach(holder, name), attach(holder, name)];
  if (use === "boundary" && canHaveBoundary(holder)) {
    return [setBoundary(holder, ""), restoring(setBoundary(holder, name))];
  }
  let removed = "";
  const deletion = deleteInline(holder, name);
  const run = async () => {
    const { document, revision } = await inlineDocument(holder, name);
    removed = JSON.stringify(document);
    return replacing(revision, deletion.run);
  };
  const undo = { command: "", run: () => restoring(putInline(holder, name, removed)).run() };
  return [{ ...deletion, run }, undo];
}

function AddInline({ holder, onClose }: { holder: Holder; onClose: () => void }) {
  const [name, setName] = useState("");
  const [document, setDocument] = useState("");
  const { command, run } = putInline(holder, name.trim(), document);
  return (
    <RevisedDialog
      title={t.addInline}
      size="xl"
      submit={t.add}
      onClose={onClose}
      command={command}
      revision={NONE}
      subject={name.trim()}
      read={() => inlineDocument(holder, name.trim())}
      mine={document}
      onSubmit={run}
    >
      <NameField value={name} onChange={setName} />
      <OwnAccessWarning changes={[putInline(holder, name, document)]} />
      <PolicyComposer account={holder.account} value={document} onChange={setDocument} />
    </RevisedDialog>
  );
}

function SetBoundary({ holder, onClose }: { holder: Entity<"user" | "role">; onClose: () => void }) {
  const [policy, setPolicy] = useState("");
  return (
    <FormDialog
      title={t.setBoundary}
      submit={common.save}
      disabled={!policy.trim()}
      onClose={onClose}
      {...submitting(setBoundary(holder, policy.trim() || "POLICY"))}
    >
      <Hint>{t.boundaryPurpose}</Hint>
      <NamePicker kind="policy" account={holder.account} required value={policy} onChange={setPolicy} />
      <OwnAccessWarning changes={[setBoundary(holder, policy)]} />
    </FormDialog>
  );
}
