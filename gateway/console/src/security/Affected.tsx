import { Anchor } from "@mantine/core";
import { Link } from "react-router";

/** Something that needs a remedy, as a link to the place of the remedy if there is one. */
export function Affected({ name, to }: { name: string; to: string | null | undefined }) {
  if (!to) return name;
  return (
    <Anchor component={Link} to={to} underline="always" c="inherit" inherit>
      {name}
    </Anchor>
  );
}
