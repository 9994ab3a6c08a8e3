import { Alert, Anchor } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { Link2 } from "lucide-react";
import { Link } from "react-router";
import { visible } from "../explorer/names";
import { currentLinks, linksAddress } from "./links";
import { t } from "./texts";

/** Says so if files are written under names that an earlier link opens. */
export function LinkedNames({ bucket, isWritten }: { bucket: string; isWritten: (key: string) => boolean }) {
  const { data = [] } = useQuery(currentLinks(bucket));
  const [first, ...others] = new Set(data.map(({ key }) => key).filter((key) => key && isWritten(key)));
  return (
    first && (
      <Alert color="yellow" icon={<Link2 />} p="sm" className="wraps">
        {t.linkedNames(visible(first), others.length)}{" "}
        <Anchor component={Link} to={linksAddress(bucket)} inherit underline="always">
          {t.allLinks}
        </Anchor>
      </Alert>
    )
  );
}
