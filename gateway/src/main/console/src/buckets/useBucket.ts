import { useParams } from "react-router";

/** The name of the bucket whose page is open. */
export function useBucket(): string {
  return useParams().bucket ?? "";
}
