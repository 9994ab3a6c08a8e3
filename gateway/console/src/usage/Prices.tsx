import { Group, Paper, SimpleGrid } from "@mantine/core";
import { Tags } from "lucide-react";
import { useAdmin } from "../api/admin";
import { CreateButton, Hint, SectionButton } from "../people/parts";
import { useSession } from "../session/useSession";
import { Empty } from "../ui/Empty";
import { Loaded } from "../ui/Loaded";
import { Section } from "../ui/Page";
import { common } from "../ui/texts";
import { useDialog } from "../ui/useDialog";
import { Facts, State } from "../ui/values";
import { ITEMS, type Item, itemName, unitOf } from "./items";
import { money } from "./money";
import { addMonths, monthName, thisMonth } from "./months";
import { EditPrices, type PriceList, RemovePrices } from "./priceDialogs";
import { t } from "./texts";

function factsOf(list: PriceList) {
  const fact = (item: Item, price: string, policy?: string): [string, string] => [
    itemName(item, policy),
    Number(price) ? `${money(price, list.currency)} / ${unitOf(item, list.unit)}` : t.free,
  ];
  const policies = Object.entries(list.policies).map(([policy, price]) => fact("storage", price, policy));
  return ITEMS.map((item) => fact(item, list[item])).toSpliced(1, 0, ...policies);
}

export function Prices() {
  const mayChange = useSession().may("PutPrices");
  const [dialog, open] = useDialog();
  const query = useAdmin("get", "/v1/prices");
  const lists = query.data?.items.toReversed() ?? [];
  const current = lists.find((list) => list.from <= thisMonth());
  const edit = (month: string, base?: PriceList) =>
    open((close) => <EditPrices month={month} base={base} onClose={close} />);
  const add = () => {
    const [latest] = lists;
    edit(latest ? addMonths(latest === current ? thisMonth() : latest.from, 1) : thisMonth(), latest);
  };
  const actions = (list: PriceList) => (
    <>
      <SectionButton onClick={() => edit(list.from, list)}>{common.edit}</SectionButton>
      <SectionButton onClick={() => open((close) => <RemovePrices month={list.from} onClose={close} />)}>
        {common.remove}
      </SectionButton>
    </>
  );
  return (
    <Loaded query={query} height={280}>
      {() => (
        <>
          <Group justify="space-between">
            <Hint>{t.pricesPurpose}</Hint>
            {mayChange && <CreateButton onClick={add}>{t.newPrices}</CreateButton>}
          </Group>
          {lists.length === 0 && (
            <Paper withBorder>
              <Empty icon={Tags} title={t.noPrices} text={t.noPricesText} />
            </Paper>
          )}
          <SimpleGrid cols={{ base: 1, md: 2 }}>
            {lists.map((list) => (
              <Section
                key={list.from}
                title={t.fromMonth(monthName(list.from))}
                description={
                  list === current ? (
                    <State tone="good">{t.current}</State>
                  ) : (
                    <State tone="neutral">{list.from > thisMonth() ? t.planned : t.superseded}</State>
                  )
                }
                actions={mayChange && actions(list)}
              >
                <Facts facts={factsOf(list)} />
              </Section>
            ))}
          </SimpleGrid>
          {dialog}
        </>
      )}
    </Loaded>
  );
}
