import { Button, Grid, Menu, Stack } from "@mantine/core";
import { Plus, ShieldCheck } from "lucide-react";
import { useRef } from "react";
import { useSearchParams } from "react-router";
import { type Schema, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { sentence } from "../language/format";
import { useSession } from "../session/useSession";
import { AsCommand, shell } from "../ui/Command";
import { numberColumn, stateColumn, textColumn } from "../ui/columns";
import { type Column, DataTable } from "../ui/DataTable";
import { Empty } from "../ui/Empty";
import { Loaded } from "../ui/Loaded";
import { Page, Section } from "../ui/Page";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { useDialog } from "../ui/useDialog";
import type { Tone } from "../ui/values";
import { Warning } from "../ui/Warning";
import { Conversions } from "./Conversions";
import { Defaults } from "./Defaults";
import { DefinitionFields } from "./DefinitionFields";
import { type Definition, definitionOf, isUniform, optionsOf, overhead } from "./definition";
import { CreatePolicy, DeletePolicy, SetDefault } from "./dialogs";
import { domainName, overheadOf, Plan } from "./Plan";
import { t } from "./texts";

type Policy = Schema["ListedProtection"];

function stateOf({ lacks, volumes, warning, large, small }: Policy): [Tone, string] {
  if (lacks) return ["warning", t.lacksHardware];
  if (overhead(large) === 1 || overhead(small) === 1) return ["warning", t.noRedundancy];
  return volumes > 0 ? [warning ? "warning" : "good", t.ready] : ["neutral", t.noVolumes];
}

const troubleOf = ({ lacks, warning }: Policy) => [lacks ?? "", warning ?? ""].filter(Boolean).map(sentence).join(" ");

/** A scheme with several sites gets a line for each. */
function Terms({ children, on }: { children: string; on?: string }) {
  return (
    <div style={{ whiteSpace: "pre-line" }}>
      {children.replaceAll(",", ",\n")}
      {on && `\n${t.onClass(on)}`}
    </div>
  );
}

const COLUMNS: Column<Policy>[] = [
  textColumn(common.name, (policy) => policy.name),
  {
    title: t.largeObjects,
    sortBy: (policy) => policy.large,
    wideOnly: true,
    cell: ({ large, largeClass, onSiteLoss }) => (
      <Terms on={largeClass}>{onSiteLoss === "continue" ? `${large}\n${t.continuesWithoutSite}` : large}</Terms>
    ),
  },
  {
    title: t.smallObjects,
    sortBy: (policy) => policy.small,
    wideOnly: true,
    cell: (policy) => (
      <Terms on={policy.smallClass}>
        {isUniform(policy) ? policy.small : t.below(policy.small, policy.smallBelow)}
      </Terms>
    ),
  },
  textColumn(t.across, ({ across, sites }) => `${across ? domainName(across) : t.automatic}${sites && ` (${sites})`}`, {
    wideOnly: true,
  }),
  numberColumn(t.overhead, (row) => overhead(row.large), { wideOnly: true, cell: (row) => overheadOf(row.large) }),
  stateColumn(t.state, stateOf, { width: 160 }),
];

export default function Protection() {
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const policies = useAdmin("get", "/v1/protection/policies");
  const defaults = useAdmin("get", "/v1/protection/default");
  const [parameters, setParameters] = useSearchParams();
  const planner = useRef<HTMLDivElement>(null);
  const planned = definitionOf({ large: defaults.data?.configured, ...Object.fromEntries(parameters) });
  const plan = (definition: Definition) =>
    setParameters(
      Object.entries(definition).filter(([, value]) => value),
      { replace: true },
    );
  const showPlan = (policy: Policy) => {
    plan(definitionOf({ ...policy, ...(isUniform(policy) && { smallBelow: "" }) }));
    planner.current?.scrollIntoView({ block: "center" });
  };
  const create = () => open((close) => <CreatePolicy planned={planned} onClose={close} />);
  const names = policies.data?.items.map((policy) => policy.name) ?? [];
  const setDefault = (initial: string) =>
    open((close) => <SetDefault policies={names} initial={initial} onClose={close} />);
  const menu = menuColumn<Policy>(
    (policy) => policy.name,
    (policy) => (
      <>
        <Menu.Item onClick={() => showPlan(policy)}>{t.showPlan}</Menu.Item>
        {may("PutDefaultProtection") && <Menu.Item onClick={() => setDefault(policy.name)}>{t.makeDefault}</Menu.Item>}
        {may("DeleteProtectionPolicy") && policy.name !== defaults.data?.configured && (
          <Menu.Item color="red" onClick={() => open((close) => <DeletePolicy policy={policy.name} onClose={close} />)}>
            {common.delete}
          </Menu.Item>
        )}
      </>
    ),
  );
  const mayCreate = may("CreateProtectionPolicy") && planned.large;
  return (
    <Page
      title={t.protection}
      description={t.protectionText}
      actions={
        mayCreate && (
          <Button leftSection={<Plus />} onClick={create}>
            {t.createPolicy}
          </Button>
        )
      }
    >
      <DataTable
        label={t.policies}
        rows={rowsOf(policies, (answer) => answer.items)}
        rowKey={(policy) => policy.name}
        columns={[...COLUMNS, menu]}
        empty={<Empty icon={ShieldCheck} title={t.noPolicies} text={t.protectionText} />}
      />
      {policies.data?.items.filter(troubleOf).map((policy) => (
        <Warning key={policy.name}>{`${policy.name}: ${troubleOf(policy)}`}</Warning>
      ))}
      <Loaded query={defaults}>
        {(current) => (
          <>
            <Section
              title={t.defaults}
              description={t.defaultsText}
              actions={
                may("PutDefaultProtection") && (
                  <Button size="xs" variant="default" onClick={() => setDefault(current.policy)}>
                    {t.setDefault}
                  </Button>
                )
              }
            >
              <Defaults defaults={current} />
            </Section>
            <Conversions policies={names} />
            <Section
              title={t.planner}
              description={t.plannerText}
              actions={
                mayCreate && (
                  <Button size="xs" variant="default" onClick={create}>
                    {t.saveAsPolicy}
                  </Button>
                )
              }
            >
              <Grid ref={planner} gap="xl">
                <Grid.Col span={{ base: 12, md: 5 }}>
                  <Stack gap="sm">
                    <DefinitionFields value={planned} onChange={plan} />
                    <AsCommand command={shell("coffer admin protection plan", optionsOf(planned))} />
                  </Stack>
                </Grid.Col>
                <Grid.Col span={{ base: 12, md: 7 }}>
                  <Plan definition={planned} />
                </Grid.Col>
              </Grid>
            </Section>
          </>
        )}
      </Loaded>
      {dialog}
    </Page>
  );
}
