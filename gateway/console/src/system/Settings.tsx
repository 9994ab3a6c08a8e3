import { Alert, Button, Stack, Text } from "@mantine/core";
import { type Schema, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { useSession } from "../session/useSession";
import { sentenceColumn } from "../ui/columns";
import { ListSection } from "../ui/ListSection";
import { Prose } from "../ui/Prose";
import { common } from "../ui/texts";
import { useDialog } from "../ui/useDialog";
import { State } from "../ui/values";
import { isFixed, isPattern, obstacleOf, SettingsDialog, subjectOf } from "./SettingsDialog";
import { t } from "./texts";
import { useSectionTask } from "./useSectionTask";

function stateOf(section: Schema["ConfigSection"]): string {
  if (isFixed(section)) return obstacleOf(section);
  return section.fields.some(({ stored }) => stored) ? t.configured : t.sources.DEFAULT;
}

const STATE = sentenceColumn(t.state, stateOf, {
  cell: (row) =>
    stateOf(row) === t.configured ? (
      <State tone="good">{t.configured}</State>
    ) : (
      <Text size="sm" c="dimmed" className="wraps" style={{ whiteSpace: "normal" }}>
        {stateOf(row)}
      </Text>
    ),
});

function sourceOf({ source, fixed, differs }: Schema["SettingInEffect"]): string {
  return [t.sources[source], fixed && t.fixed, differs && t.differs].filter(Boolean).join(", ");
}

export function Settings() {
  const sections = useAdmin("get", "/v1/config/sections");
  const config = useAdmin("get", "/v1/config");
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const silent = [...new Set(config.data?.silent.map(({ host }) => host))];
  const edit = (section: Schema["ConfigSection"]) =>
    open((close) => <SettingsDialog section={section} onClose={close} />);
  useSectionTask("audit-log", "audit.syslog", open);
  useSectionTask("longest-retention", "locks", open);
  const button = (section: Schema["ConfigSection"]) => {
    const label = isPattern(section) ? common.create : common.edit;
    return (
      <Button
        variant="default"
        size="xs"
        aria-label={`${label}: ${section.name}`}
        disabled={isFixed(section)}
        onClick={() => edit(section)}
      >
        {label}
      </Button>
    );
  };
  return (
    <Stack gap="xl">
      {config.data?.problems.map(({ host, problem }) => (
        <Alert key={`${host} ${problem}`} color="red" className="wraps">
          {host}: <Prose>{problem}</Prose>
        </Alert>
      ))}
      <ListSection<Schema["ConfigSection"]>
        title={t.clusterSettings}
        description={t.clusterSettingsText}
        rows={rowsOf(sections, (list) => list.items)}
        rowKey={({ name }) => name}
        empty={t.noSettingsText}
        columns={[
          sentenceColumn(t.purpose, subjectOf),
          sentenceColumn(t.section, (row) => row.name, { wideOnly: true }),
          STATE,
          {
            title: common.actions,
            header: null,
            width: 120,
            alignRight: true,
            cell: (section) => may("ChangeConfig") && button(section),
          },
        ]}
      />
      <ListSection<Schema["SettingInEffect"] & { id: number }>
        title={t.inEffect}
        description={t.inEffectText}
        rows={rowsOf(config, ({ items }) =>
          items
            .filter(({ source, differs, identifying }) => !identifying && (source !== "DEFAULT" || differs))
            .map((item, id) => ({ ...item, id })),
        )}
        rowKey={({ id }) => String(id)}
        empty={t.noSettingsText}
        columns={[
          sentenceColumn(t.setting, (row) => row.key),
          sentenceColumn(t.value, (row) => row.value),
          sentenceColumn(t.source, (item) => sourceOf(item)),
          sentenceColumn(t.hosts, ({ hosts }) => hosts.join(", "), { wideOnly: true }),
        ]}
      >
        {silent.length > 0 && <Alert color="yellow">{t.silentHosts(silent.join(", "))}</Alert>}
      </ListSection>
      {dialog}
    </Stack>
  );
}
