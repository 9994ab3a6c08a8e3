import { Alert, Button, Menu, Text } from "@mantine/core";
import { Layers, TriangleAlert } from "lucide-react";
import { type Schema, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { bytes, count, sentence } from "../language/format";
import { useSession } from "../session/useSession";
import { DataTable } from "../ui/DataTable";
import { useDialog } from "../ui/Dialog";
import { Empty } from "../ui/Empty";
import { Page, Section } from "../ui/Page";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { Name } from "../ui/values";
import { ACTIONS, type Action, AddTier, ChangeTier } from "./dialogs";
import { t } from "./texts";

type Tier = Schema["ListedTier"];

const STATES: Record<string, string> = {
  ACTIVE: t.active,
  RESCUING: t.rescuing,
  RECALLING: t.recalling,
  RECALLED: t.recalled,
  REMOVING: t.removing,
};

function actionsOf({ state, place, problem }: Tier): Action[] {
  const owning: Action[] = place && problem ? ["take-over"] : [];
  if (state === "REMOVING") return owning;
  return state.startsWith("RECALL") ? [...owning, "resume", "remove"] : [...owning, "recall"];
}

function troubleOf({ problem, unreadableObjects, failingMoves }: Tier): string {
  const unreadable = unreadableObjects > 0 ? t.unreadable(count(unreadableObjects)) : "";
  return [unreadable, problem, failingMoves && t.movesFail(failingMoves)].filter(Boolean).map(sentence).join(" ");
}

export default function Tiers() {
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const tiers = useAdmin("get", "/v1/tiers", {}, { refetchInterval: 5000 });
  const backlog = useAdmin("get", "/v1/tier-backlog", {}, { refetchInterval: 5000 }).data;
  const allowed = (tier: Tier) => actionsOf(tier).filter((action) => may(ACTIONS[action].needs));
  const menu = menuColumn<Tier>(
    ({ name }) => name,
    (tier) =>
      allowed(tier).map((action) => (
        <Menu.Item
          key={action}
          onClick={() => open((close) => <ChangeTier action={action} name={tier.name} onClose={close} />)}
        >
          {ACTIONS[action].title}
        </Menu.Item>
      )),
  );
  const add = may("CreateTier") && (
    <Button size="xs" variant="default" onClick={() => open((close) => <AddTier onClose={close} />)}>
      {t.add}
    </Button>
  );
  return (
    <Page title={t.tiers} description={t.tiersText}>
      <Section
        title={t.classes}
        description={backlog && t.backlog(count(backlog.queuedKeys), count(backlog.restores))}
        actions={add}
      >
        {tiers.data?.items.filter(troubleOf).map((tier) => (
          <Alert key={tier.name} color="yellow" icon={<TriangleAlert />} title={tier.name} className="wraps">
            {troubleOf(tier)}
          </Alert>
        ))}
        <DataTable
          label={t.classes}
          rows={rowsOf(tiers, ({ items }) => items)}
          rowKey={({ name }) => name}
          empty={<Empty icon={Layers} title={t.none} />}
          columns={[
            { title: common.name, cell: ({ name }) => <Name>{name}</Name> },
            { title: t.place, wideOnly: true, cell: ({ place, policy }) => <Name>{place || policy}</Name> },
            {
              title: t.reading,
              width: 140,
              wideOnly: true,
              cell: ({ archive }) => (archive ? t.afterRestore : t.atOnce),
            },
            {
              title: t.lockedVersions,
              width: 170,
              wideOnly: true,
              cell: ({ place, takesLocked }) => (takesLocked ? t.lockedThere : place ? t.lockedStay : "–"),
            },
            {
              title: t.stored,
              width: 100,
              alignRight: true,
              cell: (tier) => (tier.place ? bytes(tier.storedBytes) : "–"),
            },
            {
              title: t.held,
              width: 110,
              alignRight: true,
              wideOnly: true,
              cell: (tier) => (tier.place ? bytes(tier.heldBytes) : "–"),
            },
            {
              title: t.state,
              cell: ({ state }) => (
                <Text size="sm" truncate title={STATES[state]}>
                  {STATES[state]}
                </Text>
              ),
            },
            { ...menu, cell: (tier) => allowed(tier).length > 0 && menu.cell(tier) },
          ]}
        />
        {dialog}
      </Section>
    </Page>
  );
}
