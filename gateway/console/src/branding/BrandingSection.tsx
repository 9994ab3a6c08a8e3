import { Button, ColorSwatch, Group } from "@mantine/core";
import { NONE, type Revised, replacing, undoing } from "../api/revisions";
import { useSession } from "../session/useSession";
import { act } from "../ui/notices";
import { Section } from "../ui/Page";
import { common } from "../ui/texts";
import { useDialog } from "../ui/useDialog";
import { Facts } from "../ui/values";
import { BrandingDialog, type BrandingProps, LogoImage, saveBranding } from "./BrandingDialog";
import { HostsDialog } from "./HostsDialog";
import { t } from "./texts";
import { completed } from "./useBranding";

/** Shows the branding of the cluster, or that of a tenant with its host names. */
export function BrandingSection({ hosts, ...props }: BrandingProps & { hosts?: Revised<string[]> }) {
  const { tenant, stored, revision, fallback } = props;
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const { name, accent, logo } = completed(stored, fallback);
  const reset = () =>
    act(
      () => replacing(revision, (condition) => saveBranding(tenant, {}, condition)),
      t.wasReset,
      undoing(NONE, (condition) => saveBranding(tenant, stored, condition)),
    );
  const actions = (
    <>
      {Object.values(stored).some(Boolean) && (
        <Button variant="default" size="xs" onClick={reset}>
          {t.reset}
        </Button>
      )}
      {tenant && hosts && may("PutTenantHosts") && (
        <Button
          variant="default"
          size="xs"
          onClick={() => open((close) => <HostsDialog tenant={tenant} stored={hosts} onClose={close} />)}
        >
          {t.editHosts}
        </Button>
      )}
      <Button
        variant="default"
        size="xs"
        onClick={() => open((close) => <BrandingDialog {...props} onClose={close} />)}
      >
        {tenant ? t.editBranding : common.edit}
      </Button>
    </>
  );
  return (
    <Section
      title={t.branding}
      description={tenant ? t.purposeOfTenant : t.purpose}
      actions={may(tenant ? "PutTenantBranding" : "PutBranding") && actions}
    >
      <Facts
        facts={[
          [t.productName, name],
          [
            t.accent,
            <Group key="accent" gap="xs">
              <ColorSwatch color={accent} size={16} />
              {accent}
            </Group>,
          ],
          [t.logo, <LogoImage key="logo" logo={logo} />],
          !!hosts && [t.hosts, hosts.document.join(", ") || t.noHosts],
        ]}
      />
      {dialog}
    </Section>
  );
}
