import { Button, Group, NativeSelect, SimpleGrid } from "@mantine/core";
import { ListFilter, Search } from "lucide-react";
import { useState } from "react";
import { useSearchParams } from "react-router";
import { common } from "../ui/texts";
import { MomentParameter } from "../ui/timeInputs";
import { useParameter } from "../ui/useParameter";
import { FilterInput } from "./FilterInput";
import { soughtInLog, soughtTarget, soughtValue } from "./sought";
import { t } from "./texts";

const FIELDS = {
  account: t.account,
  principal: t.principal,
  operation: t.operation,
  target: t.target,
  request: common.requestId,
};

const trimmed = (typed: string) => typed.trim();

/** The server's end is exclusive, but a record that is shown with the entered time belongs to the period. */
function endOfSecond(until: string): string {
  return /:\d\d(\.000)?Z$/.test(until) ? (new Date(Date.parse(until) + 1000).toJSON() ?? until) : until;
}

/** The filters, each with the reader of its text. The address, the route and the command use the same names. */
const FILTERS = {
  text: soughtInLog,
  since: trimmed,
  until: endOfSecond,
  series: trimmed,
  outcome: trimmed,
  account: trimmed,
  principal: soughtValue,
  operation: soughtValue,
  target: soughtTarget,
  request: trimmed,
};

export function useFilters(): Record<string, string> {
  const [parameters] = useSearchParams();
  const values = Object.entries(FILTERS).map(([name, read]) => [name, read(parameters.get(name) ?? "")]);
  return Object.fromEntries(values.filter(([, value]) => value));
}

export function Filters({ withStrangers }: { withStrangers: boolean }) {
  const filters = useFilters();
  const [, setParameters] = useSearchParams();
  const [opened, setOpened] = useState(false);
  const custom = filters.since !== undefined && !Object.hasOwn(t.periods, filters.since);
  const needed = custom || ["until", ...Object.keys(FIELDS)].some((name) => name in filters);
  if (needed && !opened) setOpened(true);
  const { strangers: _, ...ofKnownSenders } = t.seriesNames;
  return (
    <>
      <Group gap="xs" align="flex-start">
        <FilterInput
          name="text"
          read={FILTERS.text}
          aria-label={t.search}
          placeholder={t.searchHint}
          leftSection={<Search />}
          flex="1 1 260px"
        />
        <Choice name="since" label={t.period} any={t.anyTime} options={t.periods} other={t.customPeriod} />
        <Choice
          name="series"
          label={t.series}
          any={t.allSeries}
          options={withStrangers ? t.seriesNames : ofKnownSenders}
        />
        <Choice name="outcome" label={t.outcome} any={t.allOutcomes} options={t.outcomes} />
        {!needed && (
          <Button
            variant="default"
            leftSection={<ListFilter />}
            aria-expanded={opened}
            onClick={() => setOpened(!opened)}
          >
            {t.moreFilters}
          </Button>
        )}
        {Object.keys(filters).length > 0 && (
          <Button variant="default" onClick={() => setParameters({})}>
            {t.clearFilters}
          </Button>
        )}
      </Group>
      {opened && (
        <SimpleGrid cols={{ base: 1, xs: 2, md: 4 }} spacing="xs" verticalSpacing="xs">
          {Object.entries(FIELDS).map(([name, label]) => (
            <FilterInput key={name} name={name} label={label} read={FILTERS[name as keyof typeof FIELDS]} />
          ))}
          <MomentParameter name="since" label={t.since} />
          <MomentParameter name="until" label={t.until} isEnd />
        </SimpleGrid>
      )}
    </>
  );
}

interface ChoiceProps {
  name: string;
  label: string;
  any: string;
  options: Record<string, string>;
  /** The label of a value in the address that is no option. */
  other?: string;
}

function Choice({ name, label, any, options, other }: ChoiceProps) {
  const [chosen, choose] = useParameter(name);
  const labels = new Map([["", any], ...Object.entries(options)]);
  if (!labels.has(chosen)) labels.set(chosen, other ?? chosen);
  return (
    <NativeSelect
      aria-label={label}
      data={[...labels].map(([value, text]) => ({ value, label: text }))}
      value={chosen}
      onChange={(event) => choose(event.target.value)}
    />
  );
}
