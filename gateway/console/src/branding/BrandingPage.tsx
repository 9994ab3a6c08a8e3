import { useAdmin } from "../api/admin";
import { Loaded } from "../ui/Loaded";
import { BrandingSection } from "./BrandingSection";
import { DEFAULT_BRANDING } from "./useBranding";

/** The content of the tab "Branding". */
export default function BrandingPage() {
  const query = useAdmin("get", "/v1/branding");
  return (
    <Loaded query={query} height={180}>
      {({ revision, ...stored }) => <BrandingSection stored={stored} revision={revision} fallback={DEFAULT_BRANDING} />}
    </Loaded>
  );
}
