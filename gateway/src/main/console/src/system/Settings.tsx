import { Alert, Button, Stack } from "@mantine/core";
import { SlidersHorizontal } from "lucide-react";
import { type Schema, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { useSession } from "../session/useSession";
import { DataTable } from "../ui/DataTable";
import { useDialog } from "../ui/Dialog";
import { Empty } from "../ui/Empty";
import { Section } from "../ui/Page";
import { common } from "../ui/texts";
import { Name } from "../ui/values";
import { isPattern, SettingsDialog } from "./SettingsDialog";
import { t } from "./texts";

function stateOf({ fixedOn, closedOn, fields }: Schema["ConfigSection"]): string {
  if (fixedOn.length > 0) return t.fixedOn(fixedOn.join(", "));
  if (closedOn.length > 0) return t.closedOn(closedOn.join(", "));
  return fields.some(({ stored }) => stored) ? t.sources.CLUSTER : t.sources.DEFAULT;
}

function sourceOf({ source, fixed, differs }: Schema["SettingInEffect"]): string {
  return [t.sources[source], fixed && t.fixed, differs && t.differs].filter(Boolean).join(", ");
}

export function Settings() {
  const sections = useAdmin("get", "/v1/config/sections");
  const config = useAdmin("get", "/v1/config");
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const silent = [...new Set(config.data?.silent.map(({ host }) => host))];
  const empty = <Empty icon={SlidersHorizontal} title={t.noSettings} text={t.noSettingsText} />;
  const button = (section: Schema["ConfigSection"]) => {
    const label = isPattern(section) ? common.create : common.edit;
    return (
      <Button
        variant="default"
        size="xs"
        aria-label={`${label}: ${section.name}`}
        disabled={section.fixedOn.length + section.closedOn.length > 0}
        onClick={() => open((close) => <SettingsDialog section={section} onClose={close} />)}
      >
        {label}
      </Button>
    );
  };
  return (
    <Stack gap="xl">
      {config.data?.problems.map(({ host, problem }) => (
        <Alert key={`${host} ${problem}`} color="red">{`${host}: ${problem}`}</Alert>
      ))}
      <Section title={t.clusterSettings} description={t.clusterSettingsText}>
        <DataTable
          label={t.clusterSettings}
          rows={rowsOf(sections, (list) => list.items)}
          rowKey={({ name }) => name}
          empty={empty}
          columns={[
            { title: t.section, cell: ({ name }) => <Name>{name}</Name> },
            { title: t.source, cell: (section) => <Name>{stateOf(section)}</Name> },
            {
              title: common.actions,
              header: null,
              width: 130,
              alignRight: true,
              cell: (section) => may("ChangeConfig") && button(section),
            },
          ]}
        />
      </Section>
      <Section title={t.inEffect} description={t.inEffectText}>
        {silent.length > 0 && <Alert color="yellow">{t.silentHosts(silent.join(", "))}</Alert>}
        <DataTable
          label={t.inEffect}
          rows={rowsOf(config, ({ items }) =>
            items
              .filter(({ source, differs, identifying }) => !identifying && (source !== "DEFAULT" || differs))
              .map((item, id) => ({ ...item, id })),
          )}
          rowKey={({ id }) => String(id)}
          empty={empty}
          columns={[
            { title: t.setting, cell: ({ key }) => <Name>{key}</Name> },
            { title: t.value, cell: ({ value }) => <Name>{value || "–"}</Name> },
            { title: t.source, cell: (item) => <Name>{sourceOf(item)}</Name> },
            { title: t.hosts, wideOnly: true, cell: ({ hosts }) => <Name>{hosts.join(", ")}</Name> },
          ]}
        />
      </Section>
      {dialog}
    </Stack>
  );
}
