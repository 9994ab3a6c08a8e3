import { createSpotlight, Spotlight } from "@mantine/spotlight";
import { Database, Search } from "lucide-react";
import { useEffect } from "react";
import { useNavigate } from "react-router";
import { useBuckets } from "../buckets/useBuckets";
import { useSections } from "./sections";
import { t } from "./texts";

const [store, palette] = createSpotlight();

/** Jumps to a section or a bucket by its name. */
export default function Palette({ onClose }: { onClose: () => void }) {
  const navigate = useNavigate();
  const sections = useSections().flatMap((group) => group.sections);
  const buckets = useBuckets().items ?? [];
  useEffect(palette.open, []);
  const actions = [
    ...sections,
    ...buckets.map(({ name }) => ({ path: `/buckets/${encodeURIComponent(name)}`, title: name, icon: Database })),
  ].map(({ path, title, icon: Icon }) => ({
    id: path,
    label: title,
    leftSection: <Icon />,
    onClick: () => navigate(path),
  }));
  return (
    <Spotlight
      store={store}
      actions={actions}
      limit={12}
      shortcut={null}
      highlightQuery
      nothingFound={t.nothingFound}
      onSpotlightClose={onClose}
      attributes={{ content: { "aria-label": t.search } }}
      searchProps={{ leftSection: <Search />, placeholder: t.search, "aria-label": t.search }}
    />
  );
}
