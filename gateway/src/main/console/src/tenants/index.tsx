import { Building2 } from "lucide-react";
import { Route, Routes } from "react-router";
import { admin, answer } from "../api/admin";
import { usePages } from "../api/queries";
import { tenantPage } from "../people/entity";
import { CreateButton, createdColumn, descriptionColumn, NameLink } from "../people/parts";
import { t as people } from "../people/texts";
import { useSession } from "../session/useSession";
import { DataTable } from "../ui/DataTable";
import { useDialog } from "../ui/Dialog";
import { Empty } from "../ui/Empty";
import { Page } from "../ui/Page";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { CreateTenant } from "./CreateTenant";
import { type Tenant, TenantItems, TenantState } from "./TenantItems";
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
  const rows = usePages(["tenants"], (after) => answer(admin.GET("/v1/tenants", { params: { query: { after } } })));
  const create = may("CreateTenant") && (
    <CreateButton onClick={() => open((close) => <CreateTenant onClose={close} />)}>{t.create}</CreateButton>
  );
  const menu = menuColumn<Tenant>(
    (tenant) => tenant.name,
    (tenant) => <TenantItems tenant={tenant} open={open} />,
  );
  return (
    <Page title={t.tenants} description={t.purpose} actions={create}>
      <DataTable
        label={t.tenants}
        rows={rows}
        rowKey={(tenant) => tenant.name}
        empty={
          <Empty icon={Building2} title={t.none} text={t.noneText}>
            {create}
          </Empty>
        }
        columns={[
          { title: common.name, cell: (tenant) => <NameLink to={tenantPage(tenant.name)}>{tenant.name}</NameLink> },
          descriptionColumn,
          { title: people.state, width: 130, cell: (tenant) => <TenantState tenant={tenant} /> },
          createdColumn,
          ...(may("DeleteTenant") ? [menu] : []),
        ]}
      />
      {dialog}
    </Page>
  );
}
