import { Alert, Badge, Box, Checkbox, Code, Group, Menu, Stack, Text, TextInput } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { Info, Search, SlidersHorizontal } from "lucide-react";
import { useState } from "react";
import { useAdmin } from "../api/admin";
import { type Condition, NONE, undoing } from "../api/revisions";
import { known, nothingFound, SectionButton } from "../people/parts";
import { useSession } from "../session/useSession";
import { DataTable } from "../ui/DataTable";
import { Empty } from "../ui/Empty";
import { Loaded } from "../ui/Loaded";
import { act } from "../ui/notices";
import { Section } from "../ui/Page";
import { Prose } from "../ui/Prose";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { useDialog, useRequestedAction } from "../ui/useDialog";
import { ChooseProfile, EditSetting } from "./LevelDialogs";
import {
  accepts,
  LEVELS,
  type Level,
  type LevelChange,
  type LevelState,
  readLevel,
  type Setting,
  setSetting,
  unsetSetting,
} from "./level";
import { t } from "./texts";

type Row = Setting & { value: string; source: string; individual?: string };

function rowsAt(state: LevelState, settings: Setting[]): Row[] {
  return settings.flatMap((setting) => {
    const effective = state.effective.find(({ name }) => name === setting.name);
    return effective ? [{ ...setting, ...effective, individual: state.switches[setting.name] }] : [];
  });
}

/** Shows and edits the profile and the settings of one level, with the origin and the meaning of each value. */
export function LevelProfile({ level }: { level: Level }) {
  const editable = useSession().may(LEVELS[level.kind].change);
  const [dialog, open] = useDialog();
  const [filter, setFilter] = useState("");
  const [showAll, setShowAll] = useState(false);
  const [consequences, setConsequences] = useState<string[]>([]);
  const settings = useAdmin("get", "/v1/switches");
  const query = useQuery({ queryKey: ["level", level], queryFn: () => readLevel(level) });
  const profile = query.data?.profile;
  const notes = [...new Set([...consequences, ...(query.data?.notes ?? [])])];

  /** Only the answer to a change names its consequences for access. */
  const make = async (change: LevelChange, condition?: Condition) =>
    setConsequences((await change.run(condition)).notes);
  const edit = (row: Row) => open((close) => <EditSetting level={level} setting={row} make={make} onClose={close} />);
  const window =
    query.data &&
    settings.data &&
    rowsAt(query.data, settings.data.items).find(({ name }) => name === "s3.recovery-window-days");
  useRequestedAction("default-window", () => editable && window && edit(window), !!window);
  const wanted = filter.trim().toLowerCase();
  const isShown = (row: Row) =>
    wanted
      ? `${row.name} ${row.meaning}`.toLowerCase().includes(wanted)
      : showAll || row.individual !== undefined || row.value !== row.defaultValue;
  const menu = menuColumn<Row>(
    (row) => row.name,
    (row) => (
      <>
        <Menu.Item disabled={!accepts(level, row)} onClick={() => edit(row)}>
          {accepts(level, row) ? common.edit : t.onlyHigher}
        </Menu.Item>
        {row.individual !== undefined && (
          <Menu.Item
            onClick={() =>
              act(
                () => make(unsetSetting(level, row.name)),
                t.wasReset(row.name),
                undoing(NONE, (condition) => make(setSetting(level, row.name, row.individual ?? ""), condition)),
              )
            }
          >
            {t.reset}
          </Menu.Item>
        )}
      </>
    ),
  );
  const choose = editable && profile !== undefined && (
    <SectionButton
      onClick={() => open((close) => <ChooseProfile level={level} current={profile} make={make} onClose={close} />)}
    >
      {t.chooseProfile}
    </SectionButton>
  );
  const allDefaults = <Empty icon={SlidersHorizontal} title={t.allDefaults} text={t.allDefaultsText} />;
  return (
    <Section
      title={t.profileAndSettings}
      description={profile === undefined ? "" : profile ? t.hasProfile(profile) : t.hasNoProfile[level.kind]}
      actions={choose}
    >
      {notes.length > 0 && (
        <Alert color="yellow" icon={<Info />} className="wraps">
          <Stack gap={4}>
            {notes.map((note) => (
              <Text key={note} size="sm">
                <Prose>{note}</Prose>
              </Text>
            ))}
          </Stack>
        </Alert>
      )}
      <Group gap="sm">
        <TextInput
          aria-label={t.findSetting}
          placeholder={t.findSetting}
          leftSection={<Search />}
          flex="0 1 280px"
          value={filter}
          onChange={(event) => setFilter(event.target.value)}
        />
        <Checkbox label={t.showDefaults} checked={showAll} onChange={(event) => setShowAll(event.target.checked)} />
      </Group>
      <Loaded query={query}>
        {(state) => (
          <Loaded query={settings}>
            {({ items }) => (
              <DataTable
                label={t.settings}
                rows={known(rowsAt(state, items).filter(isShown))}
                rowKey={(row) => row.name}
                empty={wanted ? nothingFound : allDefaults}
                columns={[
                  { title: t.setting, sortBy: (row) => row.name, cell: (row) => <Meaning setting={row} /> },
                  { title: t.valueAndOrigin, cell: (row) => <Value row={row} /> },
                  ...(editable ? [menu] : []),
                ]}
              />
            )}
          </Loaded>
        )}
      </Loaded>
      {dialog}
    </Section>
  );
}

const WRAPPING = { className: "wraps", py: 4, style: { whiteSpace: "normal" } };

function Meaning({ setting }: { setting: Setting }) {
  return (
    <Box {...WRAPPING}>
      <Group gap={6}>
        <Text size="sm" fw={500}>
          {setting.name}
        </Text>
        {setting.guard && (
          <Badge variant="default" title={t.enforcedMeaning}>
            {t.enforced}
          </Badge>
        )}
      </Group>
      <Text size="xs" c="dimmed">
        <Prose>{setting.meaning}</Prose>
      </Text>
    </Box>
  );
}

function Value({ row }: { row: Row }) {
  return (
    <Box {...WRAPPING}>
      {row.value ? <Code>{row.value}</Code> : t.emptyValue}
      <Text size="xs" c="dimmed">
        {row.source}
      </Text>
    </Box>
  );
}
