import { SimpleGrid, Text } from "@mantine/core";
import type { Fields } from "./EditDialog";
import { ChoiceField, FlagField, NumberField, SelectField, Warning } from "./fields";
import { SettingCard, useStored, useSwitchedOff } from "./SettingCard";
import { inS3 } from "./stores";
import { t } from "./texts";
import { versioning } from "./Versioning";

interface Retention {
  Mode?: string;
  Days?: number;
  Years?: number;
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
  const { Mode, Days = 0, Years } = Rule.DefaultRetention;
  return t.lockWithDefault(Years ? t.years(Years) : t.days(Days), Mode === "COMPLIANCE" ? t.compliance : t.governance);
}

function Form({ value, onChange, before }: Fields<Configuration> & { before: Configuration }) {
  const versions = useStored(versioning).data;
  const enablesVersioning = useSwitchedOff("features.versioning") !== undefined;
  const retention = value.Rule?.DefaultRetention;
  const inYears = retention?.Years !== undefined;
  const period = retention?.Years ?? retention?.Days;
  const retain = (Mode: string | undefined, years: boolean, length = 0) =>
    onChange({ ...value, Rule: Mode ? { DefaultRetention: { Mode, [years ? "Years" : "Days"]: length } } : undefined });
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
          onChange={(mode) => retain(mode, inYears, period ?? 30)}
          choices={[
            ["", t.none, t.noRetentionText],
            ["GOVERNANCE", t.governance, t.governanceText],
            ["COMPLIANCE", t.compliance, t.complianceText],
          ]}
        />
      )}
      {retention && (
        <SimpleGrid cols={2}>
          <NumberField
            label={t.period}
            required
            value={period || undefined}
            onChange={(length) => retain(retention.Mode, inYears, length)}
          />
          <SelectField
            label={t.unit}
            choices={{ days: t.unitDays, years: t.unitYears }}
            value={inYears ? "years" : "days"}
            onChange={(unit) => retain(retention.Mode, unit === "years", period)}
          />
        </SimpleGrid>
      )}
      {retention?.Mode === "COMPLIANCE" && <Warning>{t.complianceWarning}</Warning>}
    </>
  );
}
