import { Alert, SimpleGrid } from "@mantine/core";
import { TriangleAlert } from "lucide-react";
import { useAdmin } from "../api/admin";
import { TenantBranding } from "../branding/TenantBranding";
import { LimitCards } from "../limits/LimitCards";
import { AccountTable, CreateAccount } from "../people/accounts/Accounts";
import { Usage } from "../people/accounts/Usage";
import { ActionsMenu, SectionButton } from "../people/parts";
import { t as people } from "../people/texts";
import { LevelProfile } from "../profiles/LevelProfile";
import { useSession } from "../session/useSession";
import { Loaded } from "../ui/Loaded";
import { Page, Section } from "../ui/Page";
import { useDialog } from "../ui/useDialog";
import { useParameter } from "../ui/useParameter";
import { Administrators } from "./Administrators";
import { TenantItems } from "./TenantItems";
import { t } from "./texts";

export function TenantPage() {
  const { may } = useSession();
  const [tenant] = useParameter("name");
  const [dialog, open] = useDialog();
  const query = useAdmin("get", "/v1/tenants/{tenant}", { params: { path: { tenant } } });
  const accounts = useAdmin("get", "/v1/accounts", { params: { query: { tenant, details: true } } }).data?.items.length;
  const actions = query.data && may("DeleteTenant") && (
    <ActionsMenu>
      <TenantItems tenant={{ ...query.data, accounts }} open={open} next="/tenants" />
    </ActionsMenu>
  );
  const createAccount = may("CreateAccount") && (
    <SectionButton onClick={() => open((close) => <CreateAccount tenant={tenant} onClose={close} />)}>
      {people.createAccount}
    </SectionButton>
  );
  return (
    <Page
      title={tenant}
      description={query.data?.description}
      parent={{ title: t.tenants, to: "/tenants" }}
      actions={actions}
    >
      <Loaded query={query} height={320}>
        {({ enabled }) => (
          <>
            {!enabled && (
              <Alert color="yellow" icon={<TriangleAlert />} title={t.suspended}>
                {t.suspension}
              </Alert>
            )}
            <SimpleGrid cols={{ base: 1, md: 2 }}>
              <LimitCards kind="tenant" name={tenant} />
            </SimpleGrid>
            <Administrators tenant={tenant} open={open} />
            <Section title={people.accounts} actions={createAccount}>
              <AccountTable tenant={tenant} open={open} />
            </Section>
            <Usage of={{ tenant }} />
            <LevelProfile level={{ kind: "tenant", name: tenant }} />
            <TenantBranding tenant={tenant} />
          </>
        )}
      </Loaded>
      {dialog}
    </Page>
  );
}
