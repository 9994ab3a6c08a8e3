import { Button, Menu, Text } from "@mantine/core";
import { Layers } from "lucide-react";
import { type Schema, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { count, sentence } from "../language/format";
import { useSession } from "../session/useSession";
import { bytesColumn, sentenceColumn, stateColumn, textColumn } from "../ui/columns";
import { DataTable } from "../ui/DataTable";
import { Empty } from "../ui/Empty";
import { Page } from "../ui/Page";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { useDialog } from "../ui/useDialog";
import { Warning } from "../ui/Warning";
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

const toneOf = (tier: Tier) => (troubleOf(tier) ? "warning" : tier.state === "ACTIVE" ? "good" : "neutral");
const locksOf = ({ place, takesLocked }: Tier) => (takesLocked ? t.lockedThere : place && t.lockedStay);

function actionsOf({ state, place, problem }: Tier): Action[] {
  const owning: Action[] = place && problem ? ["take-over"] : [];
  if (state === "REMOVING") return owning;
  return state.startsWith("RECALL") ? [...owning, "resume", "remove"] : [...owning, "recall"];
}

function troubleOf({ problem, unreadableObjects, failingMoves }: Tier): string {
  const unreadable = unreadableObjects > 0 ? t.unreadable(count(unreadableObjects)) : "";
  return [unreadable, problem, failingMoves && t.movesFail(failingMoves)].filter(Boolean).map(sentence).join(" ");
}

const HELD = bytesColumn<Tier>(t.held, (tier) => (tier.place ? tier.heldBytes : null), { wideOnly: true, width: 140 });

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
  const filled = Boolean(tiers.data?.items.length);
  const add = may("CreateTier") && (
    <Button onClick={() => open((close) => <AddTier onClose={close} />)}>{t.add}</Button>
  );
  return (
    <Page title={t.tiers} description={t.tiersText} actions={filled && add}>
      {tiers.data?.items.filter(troubleOf).map((tier) => (
        <Warning key={tier.name} title={tier.name}>
          {troubleOf(tier)}
        </Warning>
      ))}
      <DataTable<Tier>
        label={t.classes}
        rows={rowsOf(tiers, ({ items }) => items)}
        rowKey={({ name }) => name}
        empty={
          <Empty icon={Layers} title={t.none} text={t.noneText}>
            {add}
          </Empty>
        }
        columns={[
          textColumn(common.name, (row) => row.name),
          sentenceColumn(t.place, ({ place, policy }) => place || policy, { wideOnly: true }),
          textColumn(t.reading, ({ archive }) => (archive ? t.afterRestore : t.atOnce), { wideOnly: true }),
          sentenceColumn(t.lockedVersions, locksOf, { wideOnly: true }),
          bytesColumn(t.stored, (tier) => (tier.place ? tier.storedBytes : null), { wideOnly: true }),
          ...(tiers.data?.items.some((tier) => tier.heldBytes) ? [HELD] : []),
          stateColumn(t.state, (tier) => [toneOf(tier), STATES[tier.state] ?? tier.state], { width: 200 }),
          { ...menu, cell: (tier) => allowed(tier).length > 0 && menu.cell(tier) },
        ]}
      />
      {dialog}
      {filled && backlog && <Text size="sm">{t.backlog(count(backlog.queuedKeys), count(backlog.restores))}</Text>}
    </Page>
  );
}
