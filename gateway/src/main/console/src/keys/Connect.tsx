import { Section } from "../ui/Page";
import { ClientLines, type Target } from "./ClientLines";
import { t } from "./texts";

/** The lines for all programs and protocols, with placeholders for the key. */
export default function Connect({ bucket }: { bucket?: Target }) {
  return (
    <Section title={t.connect} description={t.connectText}>
      <ClientLines bucket={bucket} />
    </Section>
  );
}
