import { Anchor, Menu } from "@mantine/core";
import { Route, Routes } from "react-router";
import { admin, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { ConfirmItem } from "../people/dialogs";
import { CreateButton, nothingFound } from "../people/parts";
import { useSession } from "../session/useSession";
import { shell } from "../ui/Command";
import { numberColumn, textColumn } from "../ui/columns";
import { DataTable } from "../ui/DataTable";
import { Dialog } from "../ui/Dialog";
import { Page } from "../ui/Page";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { useDialog } from "../ui/useDialog";
import { useParameter } from "../ui/useParameter";
import { Facts, Name } from "../ui/values";
import { DefineProfile, type Profile } from "./DefineProfile";
import { OpensData } from "./LevelDialogs";
import { LevelProfile } from "./LevelProfile";
import { t } from "./texts";

const frame = {
  title: t.profiles,
  description: t.purpose,
  tabs: [
    { title: t.ofCluster, to: "/profiles" },
    { title: t.allProfiles, to: "/profiles/all" },
  ],
};

export default function Profiles() {
  const cluster = (
    <Page {...frame}>
      <LevelProfile level={{ kind: "cluster" }} />
    </Page>
  );
  return (
    <Routes>
      <Route path="all" element={<ProfileList />} />
      <Route path="*" element={cluster} />
    </Routes>
  );
}

function ProfileList() {
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const [opened, setOpened] = useParameter("name");
  const rows = rowsOf(useAdmin("get", "/v1/profiles"), (page) => page.items);
  const shown = rows.items?.find((profile) => profile.name === opened);
  const taken = rows.items?.flatMap((profile) => (profile.builtIn ? [] : [profile.name])) ?? [];
  const define = (base?: Profile) => open((close) => <DefineProfile base={base} taken={taken} onClose={close} />);
  const menu = menuColumn<Profile>(
    (profile) => profile.name,
    (profile) => (
      <>
        <Menu.Item onClick={() => define(profile)}>{profile.builtIn ? t.defineFrom : t.defineVersion}</Menu.Item>
        {!profile.builtIn && (
          <ConfirmItem
            open={open}
            label={t.retire}
            title={t.retireTitle(profile.name)}
            text={t.retireEffect}
            change={{
              command: shell("coffer admin profile retire", profile.name),
              run: () => admin.DELETE("/v1/profiles/{profile}", { params: { path: { profile: profile.name } } }),
            }}
            done={t.retired(profile.name)}
          />
        )}
      </>
    ),
  );
  return (
    <Page {...frame} actions={may("PutProfile") && <CreateButton onClick={() => define()}>{t.define}</CreateButton>}>
      <DataTable<Profile>
        label={t.profiles}
        rows={rows}
        rowKey={(profile) => profile.name}
        empty={nothingFound}
        columns={[
          {
            title: common.name,
            sortBy: (profile) => profile.name,
            cell: ({ name }) => (
              <Anchor component="button" type="button" maw="100%" onClick={() => setOpened(name)}>
                <Name>{name}</Name>
              </Anchor>
            ),
          },
          textColumn(t.type, (profile) => (profile.builtIn ? t.builtIn : t.custom), { width: 130 }),
          numberColumn(t.version, (profile) => profile.version, { wideOnly: true }),
          numberColumn(t.settings, (profile) => Object.keys(profile.switches).length, { width: 130, wideOnly: true }),
          ...(may("PutProfile") ? [menu] : []),
        ]}
      />
      {shown && (
        <Dialog title={`${shown.name}@${shown.version}`} size="lg" onClose={() => setOpened("")}>
          <OpensData settings={shown.switches} />
          <Facts facts={Object.entries(shown.switches)} />
        </Dialog>
      )}
      {dialog}
    </Page>
  );
}
