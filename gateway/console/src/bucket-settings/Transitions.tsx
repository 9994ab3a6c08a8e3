import { Group } from "@mantine/core";
import { CountInput } from "../ui/amountInputs";
import type { Fields } from "./EditDialog";
import { AddButton, RemoveButton, TextField } from "./fields";
import type { Transition } from "./lifecycleRules";
import { t } from "./texts";

/** A transition on a date is kept, and can be changed in the document. */
export function TransitionFields({
  days,
  value = [],
  onChange,
}: Fields<Transition[] | undefined> & { days: "Days" | "NoncurrentDays" }) {
  const current = days === "Days";
  const replace = (all: Transition[]) => onChange(all.length > 0 ? all : undefined);
  return (
    <>
      {[...value.entries()].map(([index, transition]) => {
        const set = (changes: Transition) => replace(value.with(index, { ...transition, ...changes }));
        return (
          <Group key={index} className="field-row" wrap="nowrap">
            {!transition.Date && (
              <CountInput
                label={current ? t.moveDays : t.moveNoncurrentDays}
                value={transition[days]}
                onChange={(count) => set({ [days]: count })}
              />
            )}
            <TextField
              label={t.storageClass}
              value={transition.StorageClass}
              onChange={(StorageClass) => set({ StorageClass })}
            />
            <RemoveButton
              name={transition.StorageClass ?? t.storageClass}
              onClick={() => replace(value.toSpliced(index, 1))}
            />
          </Group>
        );
      })}
      <AddButton onClick={() => replace([...value, { [days]: 30 }])}>
        {current ? t.addTransition : t.addNoncurrentTransition}
      </AddButton>
    </>
  );
}
