import { Checkbox, NativeSelect, SegmentedControl, SimpleGrid, Stack, TextInput } from "@mantine/core";
import { useAdmin } from "../api/admin";
import { exactSize } from "../language/amounts";
import { SIZE, SizeInput } from "../ui/amountInputs";
import { NamesInput } from "../ui/nameInputs";
import { type Definition, isPerSite, parseScheme, type Scheme, schemeName } from "./definition";
import { t } from "./texts";

const range = (first: number, last: number) => Array.from({ length: last - first + 1 }, (_, n) => String(first + n));

const COPIES = range(1, 5);
const DATA_CHUNKS = range(2, 20);
const PARITY_CHUNKS = range(1, 6);
const EXAMPLES: Record<string, string> = { copies: "replica-3", code: "ec-4+2" };

/** Stands for an emptied field, because an empty scheme means the default one. */
const UNTYPED = ":";

/** Two copies in each site of this cluster, if it has several. */
function useExampleOfSites(): string {
  const nodes = useAdmin("get", "/v1/nodes").data?.items ?? [];
  const sites = new Set(nodes.flatMap(({ role, location }) => (role === "dataserver" && location.split("/")[0]) || []));
  return sites.size > 1 ? [...sites].map((site) => `${site}:2`).join() : "uk:3,us:2:async";
}

export function DefinitionFields({ value, onChange }: { value: Definition; onChange: (value: Definition) => void }) {
  const scheme = parseScheme(value.large);
  const change = (changes: Partial<Definition>) => onChange({ ...value, ...changes });
  const changeScheme = (changes: Partial<Scheme>) => change({ large: schemeName({ ...scheme, ...changes }) });
  const ofSites = useExampleOfSites();
  const classes = new Set([
    "default",
    ...(useAdmin("get", "/v1/disks").data?.items ?? []).map((disk) => disk.diskClass),
  ]);
  const automatic = { value: "", label: t.automatic };
  return (
    <Stack gap="sm">
      <SegmentedControl
        aria-label={t.scheme}
        data={[
          { value: "copies", label: t.copies },
          { value: "code", label: t.erasureCode },
          { value: "sites", label: t.perSite },
        ]}
        value={isPerSite(value.large) ? "sites" : scheme.coded ? "code" : "copies"}
        onChange={(kind) => change({ large: EXAMPLES[kind] ?? ofSites, onSiteLoss: "" })}
      />
      <SimpleGrid cols={2} spacing="sm">
        {isPerSite(value.large) ? (
          <Stack gap="sm" style={{ gridColumn: "span 2" }}>
            <TextInput
              label={t.siteSchemes}
              description={t.siteSchemesHint}
              value={value.large === UNTYPED ? "" : value.large}
              onChange={({ target }) => change({ large: target.value || UNTYPED })}
            />
            <Checkbox
              label={t.continueWithoutSite}
              description={t.continueWithoutSiteHint}
              checked={value.onSiteLoss === "continue"}
              onChange={({ target }) => change({ onSiteLoss: target.checked ? "continue" : "" })}
            />
          </Stack>
        ) : scheme.coded ? (
          <>
            <NativeSelect
              label={t.dataChunks}
              data={DATA_CHUNKS}
              value={scheme.data}
              onChange={({ target }) => changeScheme({ data: Number(target.value) })}
            />
            <NativeSelect
              label={t.parityChunks}
              data={PARITY_CHUNKS}
              value={scheme.redundant}
              onChange={({ target }) => changeScheme({ redundant: Number(target.value) })}
            />
          </>
        ) : (
          <NativeSelect
            label={t.numberOfCopies}
            style={{ gridColumn: "span 2" }}
            data={COPIES}
            value={scheme.redundant + 1}
            onChange={({ target }) => changeScheme({ redundant: Number(target.value) - 1 })}
          />
        )}
        <NativeSelect
          label={t.across}
          data={[automatic, ...Object.entries(t.domains).map(([domain, label]) => ({ value: domain, label }))]}
          value={value.across}
          onChange={({ target }) => change({ across: target.value })}
        />
        <NamesInput
          label={t.sites}
          placeholder={t.allSites}
          value={value.sites}
          onChange={(sites) => change({ sites })}
        />
        <NativeSelect
          label={t.smallObjects}
          data={[automatic, ...new Set([...COPIES.map((n) => `replica-${n}`), value.small].filter(Boolean))]}
          value={value.small}
          onChange={({ target }) => change({ small: target.value })}
        />
        <SizeInput
          label={t.smallBelow}
          placeholder={t.smallBelowExample}
          value={SIZE.read(value.smallBelow)}
          onChange={(size) => change({ smallBelow: size === undefined ? "" : exactSize(size).replace(" ", "") })}
        />
        {classes.size > 1 && (
          <>
            <NativeSelect
              label={t.largeClass}
              data={[...classes]}
              value={value.largeClass ?? "default"}
              onChange={({ target }) => change({ largeClass: target.value })}
            />
            <NativeSelect
              label={t.smallClass}
              data={[{ value: "", label: t.sameClass }, ...classes]}
              value={value.smallClass ?? ""}
              onChange={({ target }) => change({ smallClass: target.value || undefined })}
            />
          </>
        )}
      </SimpleGrid>
    </Stack>
  );
}
