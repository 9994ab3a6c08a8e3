import { Route, Routes } from "react-router";
import { BucketList } from "./BucketList";
import { BucketPage } from "./BucketPage";

export default function Buckets() {
  return (
    <Routes>
      <Route index element={<BucketList />} />
      <Route path=":bucket/*" element={<BucketPage />} />
    </Routes>
  );
}
