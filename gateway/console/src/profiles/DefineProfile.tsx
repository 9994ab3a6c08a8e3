import { ActionIcon, Box, Group, Select } from "@mantine/core";
import { X } from "lucide-react";
import { useState } from "react";
import { admin, answer, type Schema, useAdmin } from "../api/admin";
import { NONE } from "../api/revisions";
import { NameField } from "../people/fields";
import { Hint } from "../people/parts";
import { shell } from "../ui/Command";
import { RevisedDialog } from "../ui/RevisedDialog";
import { common } from "../ui/texts";
import { OpensData } from "./LevelDialogs";
import { t } from "./texts";
import { ValueField } from "./ValueField";

export type Profile = Schema["ListedProfile"];

interface Props {
  /** The profile whose settings the form begins with. A custom one gets its next version. */
  base?: Profile;
  taken: string[];
  onClose: () => void;
}

export function DefineProfile({ base, taken, onClose }: Props) {
  const revising = base?.builtIn === false;
  const settings = useAdmin("get", "/v1/switches").data?.items ?? [];
  const [typed, setName] = useState(revising ? base.name : "");
  const [switches, setSwitches] = useState(base?.switches ?? {});
  const [search, setSearch] = useState("");
  const profile = typed.trim();
  const params = { path: { profile } };
  const pairs = Object.entries(switches);
  const add = (name: string | null) => {
    const setting = settings.find((each) => each.name === name);
    if (setting) setSwitches({ ...switches, [setting.name]: setting.defaultValue });
  };
  return (
    <RevisedDialog
      title={revising ? t.defineVersion : t.define}
      size="lg"
      submit={common.save}
      disabled={pairs.length === 0}
      confirmWith={!revising && taken.includes(profile) ? profile : undefined}
      command={shell(
        "coffer admin profile define",
        profile,
        pairs.map((pair) => pair.join("=")),
      )}
      revision={revising ? base.revision : NONE}
      subject={profile}
      read={() =>
        answer(admin.GET("/v1/profiles/{profile}", { params })).then(({ switches, revision }) => ({
          document: switches,
          revision,
        }))
      }
      mine={switches}
      onSubmit={(headers) => admin.PUT("/v1/profiles/{profile}", { params, headers, body: { switches } })}
      onClose={onClose}
    >
      <NameField value={typed} onChange={setName} disabled={revising} />
      {taken.includes(profile) && <Hint>{t.versionEffect}</Hint>}
      {pairs.map(([name, value]) => {
        const setting = settings.find((each) => each.name === name);
        return (
          setting && (
            <Group key={name} gap="xs" align="flex-end" wrap="nowrap">
              <Box flex={1} miw={0}>
                <ValueField
                  label={name}
                  setting={setting}
                  value={value}
                  onChange={(changed) => setSwitches({ ...switches, [name]: changed })}
                />
              </Box>
              <ActionIcon
                variant="subtle"
                color="gray"
                size="input-sm"
                aria-label={t.removeSetting(name)}
                onClick={() => setSwitches(Object.fromEntries(pairs.filter(([other]) => other !== name)))}
              >
                <X />
              </ActionIcon>
            </Group>
          )
        );
      })}
      <Select
        label={t.addSetting}
        placeholder={t.findSetting}
        searchable
        data={settings.map((setting) => setting.name).filter((name) => !(name in switches))}
        searchValue={search}
        onSearchChange={setSearch}
        onDropdownClose={() => setSearch("")}
        value={null}
        onChange={add}
      />
      <OpensData settings={switches} />
    </RevisedDialog>
  );
}
