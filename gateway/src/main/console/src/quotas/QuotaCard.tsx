import { Button, Group, Progress, Text } from "@mantine/core";
import { isRefusal } from "../api/http";
import { percent } from "../language/format";
import { useSession } from "../session/useSession";
import { useDialog } from "../ui/Dialog";
import { Withheld } from "../ui/Failure";
import { Loaded } from "../ui/Loaded";
import { Section } from "../ui/Page";
import { common } from "../ui/texts";
import { State } from "../ui/values";
import { EditQuota, RemoveQuota } from "./dialogs";
import { type Holder, KINDS, LIMITS, type Quota, useMayChange, useQuota } from "./quota";
import { t } from "./texts";

/** The quota of a tenant, an account or a bucket. It is absent for those who lack the route. */
export function QuotaCard(holder: Holder) {
  return useSession().may(KINDS[holder.kind].see) && <Card holder={holder} />;
}

function Card({ holder }: { holder: Holder }) {
  const query = useQuota(holder);
  const mayChange = useMayChange();
  const [dialog, open] = useDialog();
  const { data: quota, error } = query;
  const actions = quota !== undefined && !error && mayChange(holder, quota) && (
    <>
      {quota && (
        <Button
          variant="default"
          size="xs"
          aria-label={t.remove}
          onClick={() => open((close) => <RemoveQuota holder={holder} onClose={close} />)}
        >
          {common.remove}
        </Button>
      )}
      <Button
        variant="default"
        size="xs"
        aria-label={t.edit}
        onClick={() => open((close) => <EditQuota holder={holder} quota={quota} onClose={close} />)}
      >
        {common.edit}
      </Button>
    </>
  );
  return (
    <Section title={t.quota} description={t.purpose} actions={actions}>
      {isRefusal(error) && error.status === 403 ? (
        <Withheld permission={undefined} />
      ) : (
        <Loaded query={query} height={22}>
          {(shown) => (shown ? <Use quota={shown} /> : <Text>{t.none[holder.kind]}</Text>)}
        </Loaded>
      )}
      {dialog}
    </Section>
  );
}

function Use({ quota }: { quota: Quota }) {
  return (
    <>
      {LIMITS.map(({ name, used, format }) => {
        const limit = quota[name];
        if (limit === null) return null;
        const use = quota[used] ?? 0;
        const share = use >= limit ? 100 : Math.floor((100 * use) / limit);
        const warns = quota.softPercent > 0 && share >= quota.softPercent;
        return (
          <div key={name}>
            <Group justify="space-between" gap="xs">
              <Text size="sm">{t.fields[name]}</Text>
              <Text size="sm">{t.usedOf(format(use), format(limit))}</Text>
            </Group>
            <Progress
              mt={4}
              size="sm"
              value={share}
              color={share === 100 ? "red" : warns ? "yellow" : undefined}
              aria-label={t.fields[name]}
            />
          </div>
        );
      })}
      <Group gap="xs">
        <QuotaState quota={quota} />
        <Text size="sm" c="dimmed">
          {t.setBy[quota.setBy]} {quota.softPercent > 0 && t.warnsFrom(percent(quota.softPercent / 100))}
        </Text>
      </Group>
    </>
  );
}

export function QuotaState({ quota: { state } }: { quota: Quota }) {
  if (state === "FULL") return <State tone="bad">{t.full}</State>;
  return state === "WARNING" ? (
    <State tone="warning">{t.nearlyFull}</State>
  ) : (
    <State tone="good">{t.withinLimits}</State>
  );
}
