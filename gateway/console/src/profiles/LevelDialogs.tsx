import { Alert, Select } from "@mantine/core";
import { TriangleAlert } from "lucide-react";
import { useState } from "react";
import { useAdmin } from "../api/admin";
import { Hint } from "../people/parts";
import { FormDialog } from "../ui/Dialog";
import { Loaded } from "../ui/Loaded";
import { common } from "../ui/texts";
import { Facts } from "../ui/values";
import { type Level, type LevelChange, type Setting, setProfile, setSetting } from "./level";
import { t } from "./texts";
import { ValueField } from "./ValueField";

interface Props {
  level: Level;
  make: (change: LevelChange) => Promise<void>;
  onClose: () => void;
}

/** Warns of the settings that give access which nobody has granted. */
export function OpensData({ settings }: { settings: Record<string, string> }) {
  const warnings = [
    settings["iam.mode"] === "flat" && t.opensToUsers,
    settings["delivery.policy"] === "public" && t.opensToEveryone,
  ].filter(Boolean);
  return (
    warnings.length > 0 && (
      <Alert color="yellow" icon={<TriangleAlert />} title={t.opensData}>
        {warnings.join(" ")}
      </Alert>
    )
  );
}

export function ChooseProfile({ level, current, make, onClose }: Props & { current: string }) {
  const [name, setName] = useState(current);
  const query = useAdmin("get", "/v1/profiles");
  const chosen = query.data?.items.find((profile) => profile.name === name);
  const change = setProfile(level, name);
  return (
    <FormDialog
      title={t.chooseProfile}
      size="lg"
      submit={common.save}
      disabled={name === current}
      command={change.command}
      onSubmit={() => make(change)}
      onClose={onClose}
    >
      <Loaded query={query} height={60}>
        {({ items }) => (
          <Select
            label={t.profile}
            description={t.takesEffect}
            allowDeselect={false}
            data={[...new Set(["", current, ...items.map((profile) => profile.name)])].map((value) => ({
              value,
              label: value || t.noProfile,
            }))}
            value={name}
            onChange={(value) => setName(value ?? "")}
          />
        )}
      </Loaded>
      {chosen && (
        <>
          <OpensData settings={chosen.switches} />
          <Facts facts={Object.entries(chosen.switches)} />
        </>
      )}
    </FormDialog>
  );
}

export function EditSetting({ level, setting, make, onClose }: Props & { setting: Setting & { value: string } }) {
  const [value, setValue] = useState(setting.value);
  const change = setSetting(level, setting.name, value);
  return (
    <FormDialog
      title={setting.name}
      submit={common.save}
      command={change.command}
      onSubmit={() => make(change)}
      onClose={onClose}
    >
      <ValueField label={t.value} setting={setting} value={value} onChange={setValue} />
      <Hint>
        {t.defaultIs(setting.defaultValue || t.emptyValue)} {setting.guard && t.enforcedMeaning}
      </Hint>
      <OpensData settings={{ [setting.name]: value }} />
    </FormDialog>
  );
}
