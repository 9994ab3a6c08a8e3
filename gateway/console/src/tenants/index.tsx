import { Building2 } from "lucide-react";
import { Route, Routes } from "react-router";
import { admin, answer } from "../api/admin";
import { usePages } from "../api/queries";
import { holdingColumns } from "../limits/quota";
import { tenantPage } from "../people/entity";
import { CreateButton, descriptionColumn } from "../people/parts";
import { t as people } from "../people/texts";
import { useSession } from "../session/useSession";
import { numberColumn, stateColumn, textColumn } from "../ui/columns";
import { DataTable } from "../ui/DataTable";
import { Empty } from "../ui/Empty";
import { Page } from "../ui/Page";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { useDialog, useRequestedAction } from "../ui/useDialog";
import { CreateTenant } from "./CreateTenant";
import { type Tenant, TenantItems } from "./TenantItems";
import { TenantPage } from "./TenantPage";
import { t } from "./texts";

export default function Tenants() {
  return (
    <Routes>
      <Route path="tenant" element={<TenantPage />} />
      <Route path="*" element={<TenantList />} />
    </Routes>
  );
}

function TenantList() {
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const rows = usePages(["tenants"], (after) =>
    answer(admin.GET("/v1/tenants", { params: { query: { after, details: true } } })),
  );
  const begin = () => open((close) => <CreateTenant onClose={close} />);
  const create = may("CreateTenant") && <CreateButton onClick={begin}>{t.create}</CreateButton>;
  useRequestedAction("create", () => create && begin());
  const menu = menuColumn<Tenant>(
    (tenant) => tenant.name,
    (tenant) => <TenantItems tenant={tenant} open={open} />,
  );
  return (
    <Page title={t.tenants} description={t.purpose} actions={create}>
      <DataTable<Tenant>
        label={t.tenants}
        rows={rows}
        rowKey={(tenant) => tenant.name}
        empty={
          <Empty icon={Building2} title={t.none} text={t.noneText}>
            {create}
          </Empty>
        }
        columns={[
          textColumn(common.name, (tenant) => tenant.name, { to: (tenant) => tenantPage(tenant.name) }),
          ...(rows.items?.some((tenant) => tenant.description) ? [descriptionColumn] : []),
          numberColumn(people.accounts, (tenant) => tenant.accounts, { wideOnly: true }),
          ...holdingColumns(rows.items),
          stateColumn(people.state, ({ enabled }) => (enabled ? ["good", t.active] : ["warning", t.suspended]), {
            wideOnly: true,
          }),
          ...(may("DeleteTenant") ? [menu] : []),
        ]}
      />
      {dialog}
    </Page>
  );
}
