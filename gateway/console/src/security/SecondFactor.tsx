import { Button, Group, Text } from "@mantine/core";
import type { ComponentType } from "react";
import { type RouteName, useAdmin } from "../api/admin";
import { isRefusal } from "../api/http";
import type { KeyOwner } from "../keys/useOwnKeys";
import { useSession } from "../session/useSession";
import { Withheld } from "../ui/Failure";
import { Loaded } from "../ui/Loaded";
import { Section } from "../ui/Page";
import { common } from "../ui/texts";
import { useDialog } from "../ui/useDialog";
import { Facts, State, Time } from "../ui/values";
import { type DeviceProps, Enrol, RemoveDevice, RenewCodes } from "./deviceDialogs";
import { PassButton } from "./ReadOnly";
import { t } from "./texts";

/** The device of a user, or of an account's root. */
export function SecondFactor({ account, user }: KeyOwner) {
  const { may, sender, secondFactor } = useSession();
  const owner = { account, user };
  const own = account === sender.account && (user ?? "") === sender.user;
  const query = useAdmin("get", "/v1/second-factor", { params: { query: owner } });
  const [dialog, open] = useDialog();
  const device = query.data;
  // Everybody may call these routes for themselves, so another route decides the offer for others.
  const button = (label: string, route: RouteName, Form: ComponentType<DeviceProps>) =>
    device &&
    may(route) &&
    (own || may("DeletePassword")) && (
      <Button
        variant="default"
        size="xs"
        onClick={() => open((close) => <Form owner={owner} own={own} device={device} onClose={close} />)}
      >
        {label}
      </Button>
    );
  return (
    <Section title={own ? t.yourFactor : user ? t.factor : t.rootFactor} description={t.factorText}>
      {isRefusal(query.error, "AccessDenied") ? (
        <Withheld permission={undefined} />
      ) : (
        <Loaded query={query} height={64}>
          {({ enrolled, required, enabled, serial, recoveryCodesLeft }) => (
            <>
              <Facts
                facts={[
                  [
                    t.device,
                    <State key="state" tone={enrolled ? "good" : required ? "warning" : "neutral"}>
                      {enrolled ? t.active : t.notSetUp}
                    </State>,
                  ],
                  enrolled && [t.added, <Time key="added" at={enabled} />],
                  enrolled && [t.recoveryCodes, t.left(recoveryCodesLeft)],
                  enrolled && [t.serial, serial],
                ]}
              />
              {required && !enrolled && <Text>{t.readsOnlyWithout}</Text>}
              <Group gap="xs">
                {own && enrolled && !required && !secondFactor.passed && <PassButton />}
                {button(enrolled ? t.replaceDevice : t.setUp, "EnableSecondFactor", Enrol)}
                {enrolled && own && button(t.newCodes, "CreateRecoveryCodes", RenewCodes)}
                {enrolled && button(common.remove, "DeleteSecondFactor", RemoveDevice)}
              </Group>
            </>
          )}
        </Loaded>
      )}
      {dialog}
    </Section>
  );
}
