// PLACEHOLDER
import { usePages } from "../api/queries";
import { s3Xml } from "../api/s3";
import { child, children, text } from "../api/xml";

export function useBuckets() {
  return usePages(["buckets"], async () => {
    const root = await s3Xml({ method: "GET", action: "s3:ListAllMyBuckets" });
    return {
      items: children(child(root, "Buckets"), "Bucket").map((b) => ({
        name: text(b, "Name"),
        created: text(b, "CreationDate"),
      })),
      next: null,
    };
  });
}
