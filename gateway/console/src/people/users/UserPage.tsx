import { Menu, SimpleGrid } from "@mantine/core";
import { useAdmin } from "../../api/admin";
import { KeyList } from "../../keys/KeyList";
import { LimitCards } from "../../limits/LimitCards";
import { SecondFactor } from "../../security/SecondFactor";
import { useSession } from "../../session/useSession";
import { textColumn } from "../../ui/columns";
import { DataTable } from "../../ui/DataTable";
import { Loaded } from "../../ui/Loaded";
import { Section } from "../../ui/Page";
import { menuColumn } from "../../ui/RowMenu";
import { common } from "../../ui/texts";
import { useDialog } from "../../ui/useDialog";
import { Facts, Time } from "../../ui/values";
import { join, leave } from "../changes";
import { AddDialog, DeleteItem } from "../dialogs";
import { EntityPage } from "../EntityPage";
import { about, type Entity, listOf, pageOf, ROUTES, useEntity } from "../entity";
import { useRemoval } from "../ownAccess";
import { Copyable, Enabled, Hint, known, type Open, SectionButton } from "../parts";
import { Permissions } from "../policies/Permissions";
import { t } from "../texts";
import { SshKeys } from "./SshKeys";
import { signInColumn, UserItems } from "./UserItems";

export function UserPage() {
  const user = useEntity("user");
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const query = useAdmin("get", ROUTES.user, about(user));
  const menu = query.data && (["CreateUser", "DisableUser", "DeletePassword", "DeleteUser"] as const).some(may) && (
    <>
      <UserItems user={user} state={query.data} open={open} />
      <DeleteItem entity={user} open={open} next={listOf(user)} />
    </>
  );
  return (
    <EntityPage entity={user} menu={menu}>
      <Loaded query={query} height={320}>
        {(shown) => (
          <>
            <SimpleGrid cols={{ base: 1, md: 2 }}>
              <Section title={t.details}>
                <Facts
                  facts={[
                    !!shown.description && [t.description, shown.description],
                    [t.state, <Enabled key="state" enabled={shown.enabled} />],
                    [t.password, shown.hasPassword ? t.hasPassword : t.none],
                    [t.lastSignIn, signInColumn.cell(shown)],
                    shown.operator !== "NONE" && [t.operatorRole, t.operators[shown.operator]],
                    !!shown.origin && [t.origin, shown.origin],
                    [t.created, <Time key="created" at={shown.created} />],
                    ["ARN", <Copyable key="arn">{shown.arn}</Copyable>],
                  ]}
                />
              </Section>
              <GroupsOfUser user={user} groups={shown.groups} open={open} />
            </SimpleGrid>
            <Permissions holder={user} shown={shown} open={open} />
            <KeyList account={user.account} user={user.name} />
            <SecondFactor account={user.account} user={user.name} />
            {may("ListSshKeys") && <SshKeys user={user} arn={shown.arn} open={open} />}
            <LimitCards {...user} />
          </>
        )}
      </Loaded>
      {dialog}
    </EntityPage>
  );
}

function GroupsOfUser({ user, groups, open }: { user: Entity<"user">; groups: string[]; open: Open }) {
  const { may } = useSession();
  const remove = useRemoval(open);
  const { account, name } = user;
  const add = (close: () => void) => (
    <AddDialog
      title={t.addToGroups}
      kind="group"
      account={account}
      change={(group) => join(account, group, name)}
      mayBePresent={(group) => groups.includes(group)}
      onClose={close}
    />
  );
  const menu = menuColumn<string>(String, (group) => (
    <Menu.Item
      onClick={() =>
        remove(leave(account, group, name), t.removeTitle(name, group), t.left(name, group), join(account, group, name))
      }
    >
      {t.removeFromGroup}
    </Menu.Item>
  ));
  return (
    <Section
      title={t.group.many}
      actions={may("AddUserToGroup") && <SectionButton onClick={() => open(add)}>{t.addToGroups}</SectionButton>}
    >
      {groups.length === 0 ? (
        <Hint>{t.inNoGroup}</Hint>
      ) : (
        <DataTable<string>
          label={t.group.many}
          rows={known(groups)}
          rowKey={String}
          empty={null}
          columns={[
            textColumn(common.name, (group) => group, {
              to: (group) => pageOf({ kind: "group", account, name: group }),
            }),
            ...(may("RemoveUserFromGroup") ? [menu] : []),
          ]}
        />
      )}
    </Section>
  );
}
