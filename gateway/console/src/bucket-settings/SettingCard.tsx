import { Button, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { isRefusal } from "../api/http";
import { useBucket } from "../buckets/useBucket";
import { usePermissions } from "../session/usePermissions";
import { Failure } from "../ui/Failure";
import { Section } from "../ui/Page";
import { common } from "../ui/texts";
import { useDialog, useRequestedAction } from "../ui/useDialog";
import { State } from "../ui/values";
import { type Editable, EditDialog, type Shown } from "./EditDialog";
import { isEmpty, readProfile, type Store } from "./stores";
import { t } from "./texts";

function useMay(verb: "Get" | "Put", action?: string) {
  const can = usePermissions(useBucket());
  return action ? can(`s3:${verb}${action}`) : can.manage(`${verb}BucketProfile`);
}

function useReading<T>(store: Store<T>) {
  const bucket = useBucket();
  const enabled = useMay("Get", store.action);
  return { queryKey: ["bucket-setting", bucket, store.name], queryFn: () => store.read(bucket), enabled };
}

export function useStored<T>(store: Store<T>) {
  return useQuery({ ...useReading(store), select: ({ document }) => document });
}

/** Says which profile has switched a feature off. It is undefined if none has, or if the person may not read the profile. */
export function useSwitchedOff(feature: string | undefined): string | undefined {
  const bucket = useBucket();
  const { data } = useQuery({
    queryKey: ["bucket-profile", bucket],
    queryFn: () => readProfile(bucket),
    enabled: useMay("Get"),
  });
  const setting = data?.effective.find(({ name }) => name === feature);
  return setting && ["false", "off"].includes(setting.value) ? t.switchedOff(setting.name, setting.source) : undefined;
}

interface Props<T> extends Editable<T> {
  description?: string;
  /** By default, a setting is on unless its document is empty. Null is for a choice that is neither on nor off. */
  isOn?: ((document: T) => unknown) | null;
  /** The profile setting that can switch it off. An existing configuration can then still be removed. */
  feature?: string;
  /** Shows the present value, unless the document is empty. */
  children?: (document: T) => ReactNode;
}

export function OnOff({ on }: { on: unknown }) {
  return on ? (
    <State tone="good">{t.on}</State>
  ) : (
    <Text size="sm" c="dimmed">
      {t.off}
    </Text>
  );
}

/** One setting with its present value. It loads and fails on its own, and is absent for those who may not read it. */
export function SettingCard<T extends object>(props: Props<T>) {
  const { description, feature, children, isOn = (document: T) => !isEmpty(document), ...setting } = props;
  const { data: stored, error, refetch, isEnabled } = useQuery(useReading(setting.store));
  const data = stored?.document;
  const off = useSwitchedOff(feature);
  if (!isEnabled || isRefusal(error, "AccessDenied")) return null;
  const on = data && isOn?.(data);
  const actions = data && !error && (
    <>
      {isOn && <OnOff on={on} />}
      {!!(on || !off) && <EditButton {...setting} before={data} revision={stored?.revision} switchedOff={!!off} />}
    </>
  );
  return (
    <Section title={setting.title} description={off ?? description} actions={actions}>
      {error && <Failure error={error} retry={refetch} />}
      {data && !(isOn && isEmpty(data)) && children?.(data)}
    </Section>
  );
}

/** The address `?do=` with the store's name opens its dialog. */
export function EditButton<T extends object>(
  props: Editable<T> & Shown<T> & { label?: string; switchedOff?: boolean },
) {
  const { label, switchedOff, ...setting } = props;
  const [dialog, open] = useDialog();
  // The permissions omit a feature that is switched off, although the bucket's administrators can still remove it.
  const allowed = useMay("Put", switchedOff ? undefined : setting.store.action);
  const edit = () => open((close) => <EditDialog {...setting} onClose={close} />);
  useRequestedAction(setting.store.name, edit);
  return (
    allowed && (
      <>
        <Button variant="default" size="xs" aria-label={label ?? t.editSetting(setting.title)} onClick={edit}>
          {label ?? common.edit}
        </Button>
        {dialog}
      </>
    )
  );
}
