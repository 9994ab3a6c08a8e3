import { Button, ColorSwatch, Group } from "@mantine/core";
import { admin, useAdmin } from "../api/admin";
import { useSession } from "../session/useSession";
import { useDialog } from "../ui/Dialog";
import { Loaded } from "../ui/Loaded";
import { act } from "../ui/notices";
import { Section } from "../ui/Page";
import { common } from "../ui/texts";
import { Facts } from "../ui/values";
import { BrandingDialog, LogoImage } from "./BrandingDialog";
import { t } from "./texts";
import { DEFAULT_BRANDING } from "./useBranding";

/** The content of the tab "Branding". */
export default function BrandingPage() {
  const stored = useAdmin("get", "/v1/branding");
  const { may } = useSession();
  const [dialog, open] = useDialog();
  return (
    <Loaded query={stored} height={180}>
      {(branding) => {
        const accent = branding.accent || DEFAULT_BRANDING.accent;
        const reset = () =>
          act(
            () => admin.PUT("/v1/branding", { body: {} }),
            t.wasReset,
            () => admin.PUT("/v1/branding", { body: branding }),
          );
        const actions = (
          <>
            {Object.values(branding).some(Boolean) && (
              <Button variant="default" size="xs" onClick={reset}>
                {t.reset}
              </Button>
            )}
            <Button
              variant="default"
              size="xs"
              onClick={() => open((close) => <BrandingDialog stored={branding} onClose={close} />)}
            >
              {common.edit}
            </Button>
          </>
        );
        return (
          <Section title={t.branding} description={t.purpose} actions={may("PutBranding") && actions}>
            <Facts
              facts={[
                [t.productName, branding.name || DEFAULT_BRANDING.name],
                [
                  t.accent,
                  <Group key="accent" gap="xs">
                    <ColorSwatch color={accent} size={16} />
                    {accent}
                  </Group>,
                ],
                [t.logo, <LogoImage key="logo" logo={branding.logo} />],
              ]}
            />
            {dialog}
          </Section>
        );
      }}
    </Loaded>
  );
}
