import { Button, SimpleGrid, Stack } from "@mantine/core";
import { UsersRound } from "lucide-react";
import { Link } from "react-router";
import { useAdmin } from "../../api/admin";
import { KeyList } from "../../keys/KeyList";
import { KeyReport } from "../../keys/KeyReport";
import { LimitCards } from "../../limits/LimitCards";
import { LevelProfile } from "../../profiles/LevelProfile";
import { SecondFactor } from "../../security/SecondFactor";
import { useSession } from "../../session/useSession";
import { Loaded } from "../../ui/Loaded";
import { Page, Section } from "../../ui/Page";
import { useDialog } from "../../ui/useDialog";
import { address } from "../../ui/useParameter";
import { Facts, Time } from "../../ui/values";
import { KINDS, tenantPage, useAccount } from "../entity";
import { ActionsMenu, Copyable, Enabled, NameLink } from "../parts";
import { t } from "../texts";
import { AccountItems } from "./AccountItems";
import { inAccount } from "./changes";
import { Ownership } from "./Ownership";
import { PublicAccess } from "./PublicAccess";
import { Usage } from "./Usage";

const LIST = "/people/accounts";

export function AccountPage() {
  const { may } = useSession();
  const account = useAccount();
  const [dialog, open] = useDialog();
  const query = useAdmin("get", "/v1/accounts/{account}", inAccount(account));
  const actions = query.data && (
    <>
      <Button component={Link} to={address(KINDS.user.tab, { account })} variant="default" leftSection={<UsersRound />}>
        {t.user.many}
      </Button>
      {may("DeleteAccount") && (
        <ActionsMenu>
          <AccountItems account={query.data} open={open} next={LIST} />
        </ActionsMenu>
      )}
    </>
  );
  return (
    <Page title={account} parent={{ title: t.accounts, to: address(LIST, { account }) }} actions={actions}>
      <Loaded query={query} height={320}>
        {(shown) => (
          <>
            <SimpleGrid cols={{ base: 1, md: 2 }}>
              <Section title={t.details}>
                <Facts
                  facts={[
                    [t.state, <Enabled key="state" enabled={shown.enabled} />],
                    !!shown.tenant && [
                      t.tenant,
                      <NameLink key="tenant" to={tenantPage(shown.tenant)}>
                        {shown.tenant}
                      </NameLink>,
                    ],
                    !!shown.email && [t.email, shown.email],
                    [t.created, <Time key="created" at={shown.created} />],
                    [t.accountId, <Copyable key="id">{shown.accountId}</Copyable>],
                    [t.canonicalId, <Copyable key="canonical">{shown.canonicalId}</Copyable>],
                  ]}
                />
              </Section>
              <Stack>
                <PublicAccess account={account} open={open} />
                <Ownership account={account} open={open} />
              </Stack>
              <LimitCards kind="account" name={account} />
            </SimpleGrid>
            <Usage of={{ account }} />
            <KeyList account={account} />
            {may("ReportAccessKeys") && <KeyReport account={account} />}
            <SecondFactor account={account} />
            <LevelProfile level={{ kind: "account", name: account }} />
          </>
        )}
      </Loaded>
      {dialog}
    </Page>
  );
}
