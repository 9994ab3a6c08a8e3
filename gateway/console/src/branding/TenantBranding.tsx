import { useAdmin } from "../api/admin";
import { Loaded } from "../ui/Loaded";
import { BrandingSection } from "./BrandingSection";
import { completed } from "./useBranding";

export function TenantBranding({ tenant }: { tenant: string }) {
  const query = useAdmin("get", "/v1/tenants/{tenant}/branding", { params: { path: { tenant } } });
  const fallback = completed(useAdmin("get", "/v1/branding").data);
  return (
    <Loaded query={query} height={180}>
      {({ hosts, hostsRevision, revision, ...stored }) => (
        <BrandingSection
          tenant={tenant}
          stored={stored}
          revision={revision}
          fallback={fallback}
          hosts={{ document: hosts, revision: hostsRevision }}
        />
      )}
    </Loaded>
  );
}
