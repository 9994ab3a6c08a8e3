import { Checkbox, NativeSelect, SimpleGrid, Text, TextInput } from "@mantine/core";
import { useState } from "react";
import { admin, answer, type Schema, useAdmin } from "../api/admin";
import { NONE, revised } from "../api/revisions";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { TextReadingInput } from "../ui/nameInputs";
import { RevisedDialog } from "../ui/RevisedDialog";
import { common } from "../ui/texts";
import { ITEMS, type Item, itemName, REQUESTS, TRAFFIC, unitOf } from "./items";
import { editablePrice, priceNotation } from "./money";
import { monthName, monthOptions, thisMonth } from "./months";
import { t } from "./texts";

export type PriceList = Schema["ListedPrices"];

interface Props {
  month: string;
  onClose: () => void;
}

/** A change that reaches a past month needs consent, which is given for one month. */
function useConsent(month: string) {
  const [givenFor, setGivenFor] = useState("");
  const needed = month < thisMonth();
  const force = givenFor === month;
  const box = needed && (
    <Checkbox label={t.changePast} checked={force} onChange={() => setGivenFor(force ? "" : month)} />
  );
  return { force, missing: needed && !force, box };
}

/** The prices of items or of policies. */
function usePrices(initial: [name: string, price: string][], currency: string) {
  const [prices, setPrices] = useState(new Map(initial));
  return {
    price: (name: string) => prices.get(name) || undefined,
    given: Object.fromEntries([...prices].filter(([, price]) => price)),
    field: (name: string, label: string, unit: string, placeholder: string) => (
      <TextReadingInput
        key={name}
        label={label}
        description={t.per(unit)}
        placeholder={placeholder}
        inputMode="decimal"
        notation={priceNotation(currency.trim())}
        value={prices.get(name) ?? ""}
        onChange={(price) => setPrices(new Map(prices).set(name, price))}
      />
    ),
  };
}

const optionOf = (item: Item) => `--${item.replace(/[A-Z]/, "-$&").toLowerCase()}`;

export function EditPrices({ month: proposed, base, onClose }: Props & { base: PriceList | undefined }) {
  const [month, setMonth] = useState(proposed);
  const [currency, setCurrency] = useState(base?.currency ?? "");
  const [unit, setUnit] = useState(base?.unit ?? "GiB");
  const items = usePrices(
    ITEMS.map((item) => [item, base && Number(base[item]) ? base[item] : ""]),
    currency,
  );
  const policies = usePrices(Object.entries(base?.policies ?? {}), currency);
  const existing = useAdmin("get", "/v1/protection/policies").data?.items.map((policy) => policy.name) ?? [];
  const names = [...new Set([...existing, ...Object.keys(base?.policies ?? {})])].sort();
  const { force, missing, box } = useConsent(month);
  const prices = { currency, unit, ...items.given, policies: policies.given };
  const editing = proposed === base?.from;
  const read = async () => revised((await answer(admin.GET("/v1/prices"))).items.find(({ from }) => from === month));
  const field = (item: Item) => items.field(item, itemName(item), unitOf(item, unit), t.free);
  return (
    <RevisedDialog
      title={t.priceList}
      size="lg"
      submit={common.save}
      onClose={onClose}
      disabled={missing}
      revision={editing ? base.revision : NONE}
      subject={month}
      read={read}
      mine={{ from: month, ...prices }}
      onSubmit={(headers) =>
        admin.PUT("/v1/prices/{month}", { params: { path: { month } }, headers, body: { ...prices, force } })
      }
      command={shell(
        "coffer admin price set",
        ["--from", month, currency && ["--currency", currency], "--unit", unit],
        ITEMS.map((item) => [optionOf(item), items.price(item) ?? "0"]),
        names.map((name) => ["--policy", `${name}=${policies.price(name) ?? "default"}`]),
        force && "--force",
      )}
    >
      <SimpleGrid cols={{ base: 1, xs: 3 }}>
        <NativeSelect
          label={t.firstMonth}
          data={monthOptions(month, 12)}
          value={month}
          onChange={(event) => setMonth(event.target.value)}
          disabled={editing}
        />
        <TextInput
          label={t.currency}
          data-autofocus
          placeholder="EUR, USD, KRW …"
          required
          value={currency}
          onChange={(event) => setCurrency(event.target.value)}
        />
        <NativeSelect
          label={t.unit}
          data={["GB", "GiB", "TB", "TiB"]}
          value={unit}
          onChange={(event) => setUnit(event.target.value)}
        />
      </SimpleGrid>
      <SimpleGrid cols={2}>
        {field("storage")}
        {names.map((name) =>
          policies.field(
            name,
            itemName("storage", name),
            unitOf("storage", unit),
            editablePrice(items.price("storage") ?? "") || t.free,
          ),
        )}
      </SimpleGrid>
      <SimpleGrid cols={2}>{[...REQUESTS, ...TRAFFIC].map(field)}</SimpleGrid>
      {box}
    </RevisedDialog>
  );
}

export function RemovePrices({ month, onClose }: Props) {
  const { force, missing, box } = useConsent(month);
  return (
    <FormDialog
      title={t.removePrices(monthName(month))}
      submit={common.remove}
      destructive
      disabled={missing}
      onClose={onClose}
      onSubmit={() => admin.DELETE("/v1/prices/{month}", { params: { path: { month }, query: { force } } })}
      command={shell("coffer admin price delete", "--from", month, force && "--force")}
    >
      <Text>{t.removePricesText}</Text>
      {box}
    </FormDialog>
  );
}
