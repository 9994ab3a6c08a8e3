import { Button, Group, NativeSelect, Paper } from "@mantine/core";
import { ReceiptText, Tags } from "lucide-react";
import { Link } from "react-router";
import { isRefusal } from "../api/http";
import { usePages } from "../api/queries";
import { useSession } from "../session/useSession";
import { AsCommand, shell } from "../ui/Command";
import { stateColumn, textColumn } from "../ui/columns";
import { type Column, DataTable } from "../ui/DataTable";
import { Empty } from "../ui/Empty";
import { common } from "../ui/texts";
import { address } from "../ui/useParameter";
import { money } from "./money";
import { monthOptions } from "./months";
import { customerOf, ExportStatements, type Statement, statementPages, useMonth } from "./statement";
import { t } from "./texts";

const pageOf = ({ month, tenant, accountId }: Statement) =>
  address("/usage/statement", { month, tenant, account: accountId });

const COLUMNS: Column<Statement>[] = [
  textColumn(common.name, customerOf, { to: pageOf }),
  textColumn(t.kind, (row) => t.level[row.tenant ? "tenant" : "account"], { width: 140, wideOnly: true }),
  stateColumn(t.state, (row) => (row.provisional ? ["neutral", t.provisional] : ["good", t.final]), { wideOnly: true }),
  {
    title: t.total,
    width: 130,
    alignRight: true,
    cell: (row) => money(row.total, row.currency),
    sortBy: (row) => Number(row.total),
  },
];

export function Statements() {
  const [month, setMonth] = useMonth();
  const rows = usePages(["statements", month], statementPages({ month }));
  const { may } = useSession();
  const unpriced = isRefusal(rows.error, "NoSuchPriceList");
  return (
    <>
      <Group justify="space-between">
        <NativeSelect
          aria-label={t.month}
          data={monthOptions(month)}
          value={month}
          onChange={(event) => setMonth(event.target.value)}
        />
        {!unpriced && <ExportStatements query={{ month }} />}
      </Group>
      {unpriced ? (
        <Paper withBorder>
          <Empty icon={Tags} title={t.noPricesForMonth} text={t.noPricesText}>
            {may("PutPrices") && (
              <Button component={Link} to="/usage/prices">
                {t.setPrices}
              </Button>
            )}
          </Empty>
        </Paper>
      ) : (
        <DataTable
          label={t.statements}
          rows={rows}
          columns={COLUMNS}
          rowKey={(row) => pageOf(row) + row.tenantId}
          empty={<Empty icon={ReceiptText} title={t.noUsage} />}
        />
      )}
      <AsCommand command={shell("coffer admin usage statement", "--month", month)} />
    </>
  );
}
