import { Box, Button, Group, NativeSelect, Text } from "@mantine/core";
import { useCallbackRef } from "@mantine/hooks";
import { useMemo, useState } from "react";
import { useNavigate } from "react-router";
import { useAdmin } from "../api/admin";
import { explorerAt } from "../explorer/names";
import { bytes, count, exactTime } from "../language/format";
import { Chart } from "../ui/chart/Chart";
import { ACCENT, type Figure, RED, significant } from "../ui/chart/figure";
import { ifReadable } from "../ui/ifReadable";
import { Loaded } from "../ui/Loaded";
import { Section } from "../ui/Page";
import { MomentParameter } from "../ui/timeInputs";
import { useDialog } from "../ui/useDialog";
import { useParameter } from "../ui/useParameter";
import { State } from "../ui/values";
import { Acknowledge } from "./Acknowledge";
import { type Activity, notableLosses, type Step, timelineOf } from "./activity";
import { type RecoveryWindow, useMay } from "./queries";
import { RestoreDialog } from "./RestoreDialog";
import { t } from "./texts";
import { earliestOffered, exactLength, isMoment, micros, UNITS } from "./times";
import { CreateView } from "./Views";

const SPANS = [UNITS.hour, UNITS.day, 7 * UNITS.day];

const figure = (title: string, color: string, value: (step: Step) => number): Figure<Step> => ({
  title,
  format: count,
  axisFormat: significant.format,
  steps: "whole",
  bars: true,
  lines: [{ label: "", color, value }],
});

const FIGURES = [figure(t.writes, ACCENT, (step) => step.writes), figure(t.losses, RED, (step) => step.losses)];

/** Chooses a moment, which is kept in the address, and offers the actions on it. */
export function Timeline({ bucket, window, own }: { bucket: string; window: RecoveryWindow; own: boolean }) {
  const may = useMay(bucket);
  const navigate = useNavigate();
  const [dialog, open] = useDialog();
  const [at] = useParameter("at");
  const [span, setSpan] = useParameter("span");
  const age = (Date.parse(window.latest) - Date.parse(window.earliest)) / 1000;
  const query = { from: span ? `${span}s` : `${Math.ceil(age / UNITS.hour) || 1}h` };
  const activity = useAdmin("get", "/v1/buckets/{bucket}/timeline", { params: { path: { bucket }, query } });
  const future = Date.parse(at) > Math.max(Date.now(), Date.parse(window.latest));
  const outside = isMoment(at) && (future || micros(at) < micros(window.earliest));
  const disabled = outside || !isMoment(at);
  const browse = own && may("CreateBucketView") && ((moment: string) => navigate(explorerAt(bucket, { at: moment })));
  const restore =
    may("StartRollback") &&
    ((to: string) => open((close) => <RestoreDialog bucket={bucket} order={{ to }} onClose={close} />));
  const spans = SPANS.filter((each) => each < age).map((each) => ({ value: `${each}`, label: exactLength(each) }));
  const period = spans.length > 0 && (
    <NativeSelect
      size="xs"
      aria-label={t.period}
      data={[...spans, { value: "", label: t.wholeWindow }]}
      value={span}
      onChange={(event) => setSpan(event.target.value)}
    />
  );
  return (
    <Section
      title={t.timeline}
      description={t.timelineText}
      actions={
        <>
          {!!activity.data?.unusualLosses.length && <Acknowledge bucket={bucket} />}
          {period}
        </>
      }
    >
      <Group gap="xs" className="field-row">
        <MomentParameter name="at" label={t.moment} />
        {browse && (
          <Button disabled={disabled} onClick={ifReadable(() => browse(at))}>
            {t.browse}
          </Button>
        )}
        {restore && (
          <Button variant="default" disabled={disabled} onClick={ifReadable(() => restore(at))}>
            {t.restore}
          </Button>
        )}
        {may("CreateBucketView") && (
          <Button
            variant="default"
            disabled={disabled}
            onClick={ifReadable(() => open((close) => <CreateView bucket={bucket} at={at} onClose={close} />))}
          >
            {t.createView}
          </Button>
        )}
      </Group>
      {outside && (
        <Text role="alert" c={`var(${RED})`}>
          {t.outside(exactTime(earliestOffered(window)))}
        </Text>
      )}
      <Loaded query={activity} height={440}>
        {(shown) => <Steps activity={shown} window={window} onBefore={browse || restore} />}
      </Loaded>
      {dialog}
    </Section>
  );
}

interface StepsProps {
  activity: Activity;
  window: RecoveryWindow;
  /** Acts on the moment before some losses. Without it, that moment is only chosen. */
  onBefore: ((moment: string) => unknown) | false;
}

function Steps({ activity, window, onBefore }: StepsProps) {
  const { earliest, latest } = window;
  const [at, setAt] = useParameter("at");
  const [pointedAt, setPointedAt] = useState<number>();
  const timeline = useMemo(() => timelineOf(activity), [activity]);
  const { seconds, points } = timeline;
  const moments = points.map((step) => (step ? step.before || step.time : latest));
  const last = points.length - 1;
  const offered = micros(earliestOffered(window));
  const first = moments.findIndex((moment, index) => index === last || micros(moment) >= offered);
  // The moment before a step's first loss can lie one microsecond before the step.
  const chosen = isMoment(at) && at !== latest ? seconds.findLastIndex((start) => start * 1e6 <= micros(at) + 1) : last;
  const pick = useCallbackRef((index: number | undefined) => setAt(moments[Math.max(first, index ?? last)] ?? ""));
  const describe = (step: Step | undefined) =>
    step &&
    [
      exactTime(step.time),
      t.written(step.writes, bytes(step.writtenBytes)),
      t.lost(step.losses, bytes(step.lostBytes)),
      step.actor,
    ]
      .filter(Boolean)
      .join(" · ");
  return (
    <>
      {notableLosses(activity, timeline, earliest).map(({ before, losses, lostBytes, actors, unusual }) => (
        <Group key={before} gap="xs" role="group" aria-label={exactTime(before)}>
          <Box flex="1 1 260px" className="wraps">
            <Text fw={500}>
              {t.lost(losses, bytes(lostBytes))} {unusual && <State tone="bad">{t.unusual}</State>}
            </Text>
            <Text c="dimmed">{[exactTime(before), ...actors].join(" · ")}</Text>
          </Box>
          <Button size="xs" variant={unusual ? "filled" : "default"} onClick={() => (onBefore || setAt)(before)}>
            {t.justBefore}
          </Button>
        </Group>
      ))}
      {FIGURES.map((each) => (
        <Chart
          key={each.title}
          figure={each}
          timeline={timeline}
          pointedAt={pointedAt ?? (chosen < last ? chosen : undefined)}
          onPoint={setPointedAt}
          onPick={pick}
          marked={isMoment(at) ? Date.parse(at) / 1000 : undefined}
        />
      ))}
      <input
        type="range"
        className="chart-slider"
        aria-label={t.position}
        aria-valuetext={describe(points[chosen]) ?? exactTime(isMoment(at) ? at : latest)}
        max={last}
        value={chosen}
        onChange={(event) => pick(event.target.valueAsNumber)}
      />
      <Text c="dimmed" className="wraps">
        {describe(points[pointedAt ?? chosen]) ?? t.barLength(exactLength(activity.stepSeconds))}
      </Text>
    </>
  );
}
