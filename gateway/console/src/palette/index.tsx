import { Combobox, Group, Text, TextInput, useCombobox } from "@mantine/core";
import { Search } from "lucide-react";
import { useEffect, useState } from "react";
import { useNavigate } from "react-router";
import { t as shell } from "../shell/texts";
import { Dialog } from "../ui/Dialog";
import { Failure } from "../ui/Failure";
import { common } from "../ui/texts";
import { Name } from "../ui/values";
import { useNames, usePlaces } from "./entries";
import { relevance } from "./relevance";
import { t } from "./texts";

/** Jumps to a page, an action, or anything that has a name. */
export default function Palette({ onClose }: { onClose: () => void }) {
  const navigate = useNavigate();
  const [query, setQuery] = useState("");
  const typed = query.trim();
  const names = useNames(typed);
  const found = [...usePlaces(), ...names.entries]
    .map((entry) => ({ ...entry, rank: relevance(entry, typed) }))
    .filter(({ rank }) => rank > 0)
    .sort((a, b) => b.rank - a.rank)
    .slice(0, 12);
  const list = useCombobox({ opened: true });
  // Names arrive after the typing, and Enter must choose the best match then too.
  const best = found[0]?.to;
  useEffect(() => {
    if (best && typed) list.selectFirstOption();
  }, [best, typed, list.selectFirstOption]);
  const choose = (to: string) => {
    onClose();
    navigate(to);
  };
  return (
    <Dialog title={shell.search} size="lg" onClose={onClose}>
      <Combobox store={list} onOptionSubmit={choose}>
        <Combobox.EventsTarget withExpandedAttribute>
          <TextInput
            role="combobox"
            data-autofocus
            leftSection={<Search />}
            aria-label={shell.search}
            placeholder={t.placeholder}
            value={query}
            onChange={(event) => setQuery(event.target.value)}
            onKeyDown={({ key }) => key === "Escape" && onClose()}
          />
        </Combobox.EventsTarget>
        <Combobox.Options aria-label={shell.search}>
          {found.map(({ to, title, kind, icon: Icon }) => (
            <Combobox.Option key={to} value={to} px="sm" py={7}>
              <Group gap="sm" wrap="nowrap">
                <Icon />
                <Name>{title}</Name>
                <Text span size="xs" ml="auto">
                  {kind !== title && kind}
                </Text>
              </Group>
            </Combobox.Option>
          ))}
        </Combobox.Options>
      </Combobox>
      {!best &&
        (names.error ? (
          <Failure error={names.error} />
        ) : (
          <Text role="status" c="dimmed" ta="center">
            {names.loading ? common.loading : t.nothingFound}
          </Text>
        ))}
    </Dialog>
  );
}
