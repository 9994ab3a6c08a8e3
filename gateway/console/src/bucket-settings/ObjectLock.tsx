import { SimpleGrid, Text } from "@mantine/core";
import { useState } from "react";
import { CountInput } from "../ui/amountInputs";
import type { Fields } from "./EditDialog";
import { ChoiceField, FlagField, SelectField, Warning } from "./fields";
import { SettingCard, useStored, useSwitchedOff } from "./SettingCard";
import { inS3 } from "./stores";
import { t } from "./texts";
import { versioning } from "./Versioning";

interface Period {
  Days?: number;
  Years?: number;
}

interface Retention extends Period {
  Mode?: string;
  DefaultEventHold?: Period;
}

interface Configuration {
  ObjectLockEnabled?: string;
  Rule?: { DefaultRetention?: Retention };
}

const store = inS3<Configuration>({
  name: "object-lock",
  root: "ObjectLockConfiguration",
  action: "BucketObjectLockConfiguration",
  put: ["put-object-lock-configuration", "--object-lock-configuration"],
  missing: "ObjectLockConfigurationNotFoundError",
  reversible: false,
});

export function ObjectLock() {
  return (
    <SettingCard title={t.lock} description={t.lockText} store={store} form={Form} feature="features.object-lock">
      {(configuration) => <Text>{summary(configuration)}</Text>}
    </SettingCard>
  );
}

function summary({ ObjectLockEnabled, Rule }: Configuration): string {
  if (!ObjectLockEnabled) return t.off;
  if (!Rule?.DefaultRetention) return t.lockWithoutDefault;
  const { Mode, DefaultEventHold, ...period } = Rule.DefaultRetention;
  const mode = Mode === "COMPLIANCE" ? t.compliance : t.governance;
  if (!DefaultEventHold) return t.lockWithDefault(words(period), mode);
  return t.lockWithEventHold(words(DefaultEventHold), mode, period.Days || period.Years ? words(period) : "");
}

const words = ({ Days = 0, Years }: Period) => (Years ? t.years(Years) : t.days(Days));

/** An empty field of an optional period leaves it out. */
function PeriodFields({ label, optional, value, onChange }: Fields<Period> & { label: string; optional?: boolean }) {
  const [chosenYears, setChosenYears] = useState(false);
  const length = value.Years ?? value.Days;
  const inYears = length === undefined ? chosenYears : value.Years !== undefined;
  const change = (years: boolean, typed = optional ? undefined : 0) => {
    setChosenYears(years);
    onChange({ Days: years ? undefined : typed, Years: years ? typed : undefined });
  };
  return (
    <SimpleGrid cols={2}>
      <CountInput
        label={label}
        required={!optional}
        value={length || undefined}
        onChange={(typed) => change(inYears, typed || undefined)}
      />
      <SelectField
        label={t.unit}
        choices={{ days: t.unitDays, years: t.unitYears }}
        value={inYears ? "years" : "days"}
        onChange={(unit) => change(unit === "years", length)}
      />
    </SimpleGrid>
  );
}

function Form({ value, onChange, before }: Fields<Configuration> & { before: Configuration }) {
  const versions = useStored(versioning).data;
  const enablesVersioning = useSwitchedOff("features.versioning") !== undefined;
  const retention = value.Rule?.DefaultRetention;
  const hold = retention?.DefaultEventHold;
  const retain = (change: Retention) => {
    const next = { ...(retention ?? { Days: 30 }), ...change };
    onChange({ ...value, Rule: next.Mode ? { DefaultRetention: next } : undefined });
  };
  const setHold = (on: boolean) => {
    const period = { Days: retention?.Days, Years: retention?.Years };
    const none = { Days: undefined, Years: undefined };
    retain(on ? { ...none, DefaultEventHold: period } : { ...none, ...hold, DefaultEventHold: undefined });
  };
  return (
    <>
      {versions && versions.Status !== "Enabled" && !enablesVersioning && <Warning>{t.lockNeedsVersioning}</Warning>}
      <FlagField
        label={t.enableLock}
        description={t.lockIsFinal}
        value={value.ObjectLockEnabled !== undefined}
        disabled={before.ObjectLockEnabled !== undefined}
        onChange={(on) => onChange(on ? { ...value, ObjectLockEnabled: "Enabled" } : before)}
      />
      {value.ObjectLockEnabled && (
        <ChoiceField
          label={t.defaultRetention}
          value={retention?.Mode ?? ""}
          onChange={(mode) => retain({ Mode: mode })}
          choices={[
            ["", t.none, t.noRetentionText],
            ["GOVERNANCE", t.governance, t.governanceText],
            ["COMPLIANCE", t.compliance, t.complianceText],
          ]}
        />
      )}
      {retention && (
        <FlagField label={t.eventHold} description={t.eventHoldText} value={hold !== undefined} onChange={setHold} />
      )}
      {hold && (
        <PeriodFields label={t.afterRelease} value={hold} onChange={(period) => retain({ DefaultEventHold: period })} />
      )}
      {retention && (
        <PeriodFields label={hold ? t.minimumPeriod : t.period} optional={!!hold} value={retention} onChange={retain} />
      )}
      {retention?.Mode === "COMPLIANCE" && <Warning>{t.complianceWarning}</Warning>}
    </>
  );
}
