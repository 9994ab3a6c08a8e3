import type { en } from "./en";

export const ko: typeof en = {
  title: "순위",
  about: "지난 1분 동안 모든 게이트웨이에서 가장 바빴던 발신자, 버킷, 디스크입니다.",
  rankBy: "순위 기준",
  figures: { requests: "요청", bytes: "바이트", errors: "오류", latency: "지연 시간" },
  rankings: {
    keys: { title: "액세스 키", name: "키" },
    addresses: { title: "주소", name: "주소" },
    buckets: { title: "버킷", name: "버킷" },
    disks: { title: "디스크", name: "디스크" },
  },
  account: "계정",
  lastError: "마지막 오류",
  empty: "지난 1분 동안 요청이 없습니다",
  emptyText: "요청은 끝날 때 집계됩니다.",
};
