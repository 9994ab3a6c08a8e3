import { Menu } from "@mantine/core";
import { UsersRound } from "lucide-react";
import { useNavigate } from "react-router";
import { admin, answer, type Schema, useAdmin } from "../api/admin";
import { usePages } from "../api/queries";
import { count } from "../language/format";
import { useSession } from "../session/useSession";
import { numberColumn, textColumn } from "../ui/columns";
import { DataTable } from "../ui/DataTable";
import { FormDialog } from "../ui/Dialog";
import { Empty } from "../ui/Empty";
import { Loaded } from "../ui/Loaded";
import { Section } from "../ui/Page";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { useDialog } from "../ui/useDialog";
import { useForm } from "../ui/useForm";
import { Facts, Time } from "../ui/values";
import { attach, create, join, leave } from "./changes";
import { AddDialog, DeleteItem } from "./dialogs";
import { EntityList } from "./EntityList";
import { EntityPage } from "./EntityPage";
import { about, type Entity, KINDS, listOf, pageOf, ROUTES, useAccount, useEntity } from "./entity";
import { DescriptionField, NameField, NamesPicker } from "./fields";
import { OwnAccessWarning, useRemoval } from "./ownAccess";
import { Copyable, createdColumn, Enabled, Hint, namesColumn, type Open, SectionButton, stateColumn } from "./parts";
import { Permissions } from "./policies/Permissions";
import { t } from "./texts";
import { useChanges } from "./useChanges";

export function Groups() {
  const account = useAccount();
  return (
    <EntityList<Schema["ListedUserGroup"]>
      kind="group"
      icon={UsersRound}
      fetchPage={(query) =>
        answer(admin.GET(KINDS.group.list, { params: { path: { account }, query: { ...query, details: true } } }))
      }
      columns={[
        namesColumn(t.permissions, (group) => group.details?.policies),
        numberColumn(t.members, (group) => group.details?.members),
        createdColumn,
      ]}
      creation={(close) => <CreateGroup account={account} onClose={close} />}
    />
  );
}

function CreateGroup({ account, onClose }: { account: string; onClose: () => void }) {
  const { may } = useSession();
  const navigate = useNavigate();
  const { values, value } = useForm({ name: "", description: "", users: [] as string[], policies: [] as string[] });
  const { name, description, users, policies } = values;
  const group = { kind: "group", account, name: name.trim() } as const;
  const creation = create(group, description);
  const joins = users.map((user) => join(account, group.name, user));
  const { form, isDone } = useChanges([creation, ...policies.map((policy) => attach(group, policy)), ...joins]);
  return (
    <FormDialog
      title={t.group.create}
      submit={common.create}
      onClose={onClose}
      onDone={() => navigate(pageOf(group))}
      {...form}
    >
      <NameField {...value("name")} disabled={isDone(creation)} />
      <DescriptionField {...value("description")} disabled={isDone(creation)} />
      {may("AttachGroupPolicy") && <NamesPicker kind="policy" account={account} {...value("policies")} />}
      {may("AddUserToGroup") && <NamesPicker kind="user" account={account} {...value("users")} />}
      <OwnAccessWarning changes={joins} />
      {isDone(creation) && <Hint>{t.partlyDone}</Hint>}
    </FormDialog>
  );
}

export function GroupPage() {
  const group = useEntity("group");
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const query = useAdmin("get", ROUTES.group, about(group));
  return (
    <EntityPage
      entity={group}
      menu={
        may("DeleteGroup") && (
          <DeleteItem entity={group} open={open} next={listOf(group)} inUse={!!query.data?.members} />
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
                  !shown.enabled && [t.state, <Enabled key="state" enabled={false} />],
                  [t.members, count(shown.members)],
                  [t.created, <Time key="created" at={shown.created} />],
                  ["ARN", <Copyable key="arn">{shown.arn}</Copyable>],
                ]}
              />
            </Section>
            <Permissions holder={group} shown={shown} open={open} />
            <Members group={group} open={open} />
          </>
        )}
      </Loaded>
      {dialog}
    </EntityPage>
  );
}

function Members({ group, open }: { group: Entity<"group">; open: Open }) {
  const { may } = useSession();
  const remove = useRemoval(open);
  const { account, name } = group;
  const rows = usePages(["members", account, name], (after) =>
    answer(admin.GET(`${ROUTES.group}/members`, { params: { ...about(group).params, query: { after, limit: 200 } } })),
  );
  const add = (close: () => void) => (
    <AddDialog
      title={t.addMembers}
      kind="user"
      account={account}
      change={(user) => join(account, name, user)}
      mayBePresent={(user) => !!rows.loadMore || (rows.items?.some((member) => member.name === user) ?? true)}
      onClose={close}
    />
  );
  const menu = menuColumn<Schema["ListedUser"]>(
    (user) => user.name,
    (user) => (
      <Menu.Item
        onClick={() =>
          remove(
            leave(account, name, user.name),
            t.removeTitle(user.name, name),
            t.left(user.name, name),
            join(account, name, user.name),
          )
        }
      >
        {t.removeFromGroup}
      </Menu.Item>
    ),
  );
  return (
    <Section
      title={t.members}
      actions={may("AddUserToGroup") && <SectionButton onClick={() => open(add)}>{t.addMembers}</SectionButton>}
    >
      <DataTable<Schema["ListedUser"]>
        label={t.members}
        rows={rows}
        rowKey={(user) => user.name}
        empty={<Empty icon={UsersRound} title={t.noMembers} />}
        columns={[
          textColumn(common.name, (user) => user.name, {
            to: (user) => pageOf({ kind: "user", account, name: user.name }),
          }),
          stateColumn,
          ...(may("RemoveUserFromGroup") ? [menu] : []),
        ]}
      />
    </Section>
  );
}
