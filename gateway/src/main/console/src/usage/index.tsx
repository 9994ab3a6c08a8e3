import { Navigate, Outlet, Route, Routes } from "react-router";
import { useSession } from "../session/useSession";
import { Page } from "../ui/Page";
import { Prices } from "./Prices";
import { Report } from "./Report";
import { StatementPage } from "./StatementPage";
import { Statements } from "./Statements";
import { t } from "./texts";

function Tabs() {
  const { may, sender } = useSession();
  const billedToTenant = sender.operator === "NONE" && !!sender.tenant;
  const tabs = [
    { title: t.report, to: "/usage" },
    ...(may("ListStatements") && !billedToTenant ? [{ title: t.statements, to: "/usage/statements" }] : []),
    ...(may("ListPrices") ? [{ title: t.prices, to: "/usage/prices" }] : []),
  ];
  return (
    <Page title={t.usage} description={t.purpose} tabs={tabs.length > 1 ? tabs : undefined}>
      <Outlet />
    </Page>
  );
}

export default function Usage() {
  return (
    <Routes>
      <Route element={<Tabs />}>
        <Route index element={<Report />} />
        <Route path="statements" element={<Statements />} />
        <Route path="prices" element={<Prices />} />
      </Route>
      <Route path="statement" element={<StatementPage />} />
      <Route path="*" element={<Navigate to="/usage" replace />} />
    </Routes>
  );
}
