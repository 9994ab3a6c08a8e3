import { Navigate, Route, Routes } from "react-router";
import BrandingPage from "../branding/BrandingPage";
import { Monitoring } from "../support/Monitoring";
import { Page } from "../ui/Page";
import { Certificates } from "./Certificates";
import { Jobs } from "./Jobs";
import { Settings } from "./Settings";
import { t } from "./texts";
import { Upgrade } from "./Upgrade";

const TABS = [
  { title: t.upgrade, to: "/system/upgrade" },
  { title: t.jobs, to: "/system/jobs" },
  { title: t.certificates, to: "/system/certificates" },
  { title: t.monitoring, to: "/system/monitoring" },
  { title: t.settings, to: "/system/settings" },
  { title: t.branding, to: "/system/branding" },
];

export default function System() {
  return (
    <Page title={t.system} tabs={TABS}>
      <Routes>
        <Route path="upgrade" element={<Upgrade />} />
        <Route path="jobs" element={<Jobs />} />
        <Route path="certificates" element={<Certificates />} />
        <Route path="monitoring" element={<Monitoring />} />
        <Route path="settings" element={<Settings />} />
        <Route path="branding" element={<BrandingPage />} />
        <Route path="*" element={<Navigate to="/system/upgrade" replace />} />
      </Routes>
    </Page>
  );
}
