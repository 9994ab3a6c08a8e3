import { Button, Group, Text } from "@mantine/core";
import { isRefusal } from "../api/http";
import { bytes, percent } from "../language/format";
import { usePermissions } from "../session/usePermissions";
import { useSession } from "../session/useSession";
import { Withheld } from "../ui/Failure";
import { Fill } from "../ui/Fill";
import { Loaded } from "../ui/Loaded";
import { Section } from "../ui/Page";
import { common } from "../ui/texts";
import { useDialog } from "../ui/useDialog";
import { EditLimits, RemoveLimits } from "./dialogs";
import { type Family, type Holder, type Limits, type Subject, useLimits, useMayChange } from "./family";
import { QUOTA } from "./quota";
import { RATE_LIMIT } from "./rate";
import { t } from "./texts";

/** The quota and the rate limit of a holder. A card is absent for those who lack its route. */
export function LimitCards(holder: Holder) {
  const { may } = useSession();
  return [QUOTA, RATE_LIMIT].map((family) => {
    const route = family.routes[holder.kind];
    return route && may(`Get${route.name}`) && <Card key={family.command} family={family} holder={holder} />;
  });
}

function Card(subject: Subject) {
  const { texts } = subject.family;
  const query = useLimits(subject);
  const mayChange = useMayChange();
  const bucket = subject.holder.kind === "bucket" ? subject.holder.name : undefined;
  const allowed =
    usePermissions(bucket).manage(subject.family === QUOTA ? "PatchBucketQuota" : "PatchBucketRateLimit") || !bucket;
  const [dialog, open] = useDialog();
  const { data: limits, error } = query;
  const actions = limits !== undefined && !error && allowed && mayChange(subject, limits) && (
    <>
      {limits && (
        <Button
          variant="default"
          size="xs"
          aria-label={texts.remove}
          onClick={() => open((close) => <RemoveLimits {...subject} onClose={close} />)}
        >
          {common.remove}
        </Button>
      )}
      <Button
        variant="default"
        size="xs"
        aria-label={texts.edit}
        onClick={() => open((close) => <EditLimits {...subject} limits={limits} onClose={close} />)}
      >
        {common.edit}
      </Button>
    </>
  );
  return (
    <Section title={texts.one} description={texts.purpose} actions={actions}>
      {isRefusal(error) && error.status === 403 ? (
        <Withheld permission={undefined} />
      ) : (
        <Loaded query={query} height={22}>
          {(shown) =>
            shown ? <Use family={subject.family} limits={shown} /> : <Text>{texts.none(subject.holder.kind)}</Text>
          }
        </Loaded>
      )}
      {dialog}
    </Section>
  );
}

function Use({ family, limits }: { family: Family; limits: Limits }) {
  const soft = limits.softPercent ?? 0;
  return (
    <>
      {family.meters.map(({ name, used, format }) => {
        const limit = limits[name] ?? null;
        if (limit === null) return null;
        const use = limits[used] ?? 0;
        return (
          <div key={name}>
            <Group justify="space-between" gap="xs">
              <Text size="sm">{t.fields[name]}</Text>
              <Text size="sm">{limits[used] === null ? format(limit) : t.usedOf(format(use), format(limit))}</Text>
            </Group>
            {limits[used] !== null && <Fill label={t.fields[name]} used={use} limit={limit} />}
            {name === "bytes" && !!limits.keptBytes && (
              <Text size="sm" c="dimmed" mt={4}>
                {common.kept}: {bytes(limits.keptBytes)}
              </Text>
            )}
          </div>
        );
      })}
      <Group gap="xs">
        {family.state?.(limits)}
        <Text size="sm" c="dimmed">
          {family.texts.setBy[limits.setBy]} {soft > 0 && t.warnsFrom(percent(soft / 100))}
        </Text>
      </Group>
    </>
  );
}
