import { Anchor, Button, Group, NativeSelect, SimpleGrid, Stack, Text, TextInput } from "@mantine/core";
import { Search, SearchX } from "lucide-react";
import { type FormEvent, useEffect } from "react";
import { Link, useSearchParams } from "react-router";
import { admin, answer, type Schema } from "../api/admin";
import { queries, usePages } from "../api/queries";
import { useBucket } from "../buckets/useBucket";
import { explorerAt, nameOf, parentOf, visible } from "../explorer/names";
import { inEverySpelling, searchTerm } from "../explorer/spellings";
import { usePermissions } from "../session/usePermissions";
import { SIZE, SizeInput } from "../ui/amountInputs";
import { AsCommand, shell } from "../ui/Command";
import { bytesColumn, textColumn, timeColumn } from "../ui/columns";
import { type Column, DataTable } from "../ui/DataTable";
import { Empty } from "../ui/Empty";
import { KeyInput } from "../ui/nameInputs";
import { MomentInput } from "../ui/timeInputs";
import { useForm } from "../ui/useForm";
import { useIndex } from "./IndexCard";
import { t } from "./texts";

const PAGE = 200;

/** The parameters of the admin API, and the options of the command. */
const OPTIONS = [
  ["name", "--name"],
  ["tag", "--tag"],
  ["metadata", "--metadata"],
  ["prefix", "--prefix"],
  ["minSize", "--min-size"],
  ["maxSize", "--max-size"],
  ["modifiedSince", "--modified-since"],
  ["modifiedBefore", "--modified-before"],
  ["sort", "--sort"],
] as const;

type Conditions = Record<(typeof OPTIONS)[number][0], string>;

const conditionsOf = (parameters: URLSearchParams) =>
  Object.fromEntries(OPTIONS.map(([name]) => [name, parameters.get(name) ?? ""])) as Conditions;

function listOf(typed: string): string[] {
  return typed.split(",").flatMap((condition) => condition.trim().replace(/\s*=\s*/, "=") || []);
}

/** A name without a wildcard may stand anywhere in a file's name. A whole path, as the results show it, also names the folder. */
function queryOf(conditions: Conditions) {
  const path = searchTerm(conditions.name);
  const name = nameOf(path).replace(/\/$/, "");
  const folder = parentOf(path);
  return {
    name: (name && !name.includes("*") ? `*${name}*` : name) || undefined,
    tag: listOf(conditions.tag),
    metadata: listOf(conditions.metadata),
    prefix: (folder.startsWith(conditions.prefix) ? folder : conditions.prefix + folder) || undefined,
    minSize: conditions.minSize || undefined,
    maxSize: conditions.maxSize || undefined,
    modifiedSince: conditions.modifiedSince || undefined,
    modifiedBefore: conditions.modifiedBefore || undefined,
    sort: conditions.sort || undefined,
  };
}

/** An address has a size as a number of bytes, or with a unit. */
function sizeIn(text: string): number | undefined {
  return /^\d+$/.test(text) ? Number(text) : SIZE.read(text);
}

/** The search is part of the page's address, and begins when the form is sent. */
export default function BucketSearch() {
  const bucket = useBucket();
  const [parameters, setParameters] = useSearchParams();
  const state = useIndex(bucket).data?.state;
  const can = usePermissions(bucket);
  const form = useForm(conditionsOf(parameters));
  const { values, set } = form;
  // The fields follow the address. A new form for each search would take the focus away.
  useEffect(() => set(conditionsOf(parameters)), [parameters, set]);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const chosen = { ...values, prefix: searchTerm(values.prefix), sort: values.sort || "key" };
    const next = new URLSearchParams(Object.entries(chosen).filter(([, value]) => value));
    if (`${next}` === `${parameters}`) void queries.resetQueries({ queryKey: ["search", bucket] });
    else setParameters(next);
  };
  return (
    <Stack gap="sm">
      <form onSubmit={submit}>
        <Stack gap="sm">
          <Group gap="sm" wrap="nowrap">
            <TextInput
              type="search"
              flex={1}
              leftSection={<Search />}
              aria-label={t.name}
              placeholder={t.nameExample}
              {...form.text("name")}
            />
            <Button type="submit" flex="none">
              {t.search}
            </Button>
          </Group>
          <SimpleGrid cols={{ base: 2, md: 4 }} spacing="sm" verticalSpacing="xs">
            <TextInput label={t.fields.tag} placeholder="colour=red, draft" {...form.text("tag")} />
            <TextInput label={t.fields.metadata} placeholder="author=Ann*" {...form.text("metadata")} />
            <KeyInput bucket={bucket} takesTop label={t.fields.prefix} placeholder="2026/" {...form.value("prefix")} />
            <NativeSelect
              label={t.order}
              data={Object.entries(t.orders).map(([value, label]) => ({ value, label }))}
              {...form.text("sort")}
              value={values.sort || "key"}
            />
            {(["minSize", "maxSize"] as const).map((name) => (
              <SizeInput
                key={name}
                label={t.fields[name]}
                placeholder="10 MiB"
                value={sizeIn(values[name])}
                onChange={(size) => set({ [name]: String(size ?? "") })}
              />
            ))}
            <MomentInput label={t.fields.modifiedSince} {...form.value("modifiedSince")} />
            <MomentInput label={t.fields.modifiedBefore} {...form.value("modifiedBefore")} />
          </SimpleGrid>
        </Stack>
      </form>
      {state && state !== "ready" && (
        <Text size="sm" c="dimmed">
          {state === "building" ? t.indexIncomplete : t.noIndex}{" "}
          {state !== "building" && can.manage("EnableSearchIndex") && (
            <Anchor
              component={Link}
              to={`/buckets/${encodeURIComponent(bucket)}/settings?do=index`}
              inherit
              underline="always"
            >
              {t.switchIndexOn}
            </Anchor>
          )}
        </Text>
      )}
      {parameters.has("sort") && <Results bucket={bucket} query={queryOf(conditionsOf(parameters))} />}
    </Stack>
  );
}

function Results({ bucket, query }: { bucket: string; query: ReturnType<typeof queryOf> }) {
  const rows = usePages(["search", bucket, query], (position, signal) =>
    inEverySpelling(query.prefix ?? "", position, (prefix, after) =>
      answer(
        admin.GET("/v1/buckets/{bucket}/search", {
          params: { path: { bucket }, query: { ...query, prefix: prefix || undefined, after, limit: PAGE } },
          signal,
        }),
      ),
    ),
  );
  const columns: Column<Schema["FoundObject"]>[] = [
    textColumn(t.path, ({ key }) => visible(key), {
      to: ({ key }) => explorerAt(bucket, { prefix: parentOf(key), key }),
    }),
    textColumn(
      t.fields.tag,
      ({ tags }) =>
        Object.entries(tags)
          .map((tag) => tag.join("="))
          .join(", "),
      { wideOnly: true },
    ),
    bytesColumn(t.size, (row) => row.sizeBytes),
    timeColumn(t.modified, (row) => row.modified),
  ];
  const words = OPTIONS.map(([name, option]) => [query[name] ?? []].flat().map((value) => [option, value]));
  return (
    <>
      <DataTable
        label={t.results}
        rows={rows}
        rowKey={({ key }) => key}
        columns={columns}
        empty={<Empty icon={SearchX} title={t.noResults} text={t.noResultsText} />}
      />
      <AsCommand command={shell("coffer admin search find", bucket, words)} />
    </>
  );
}
