import { count } from "../../language/format";
import type { en } from "./en";

export const ko: typeof en = {
  search: "검색",
  name: "파일 이름",
  nameExample: "파일 이름의 일부 또는 report*, *.pdf 같은 패턴",
  fields: {
    tag: "태그",
    metadata: "메타데이터",
    prefix: "경로 시작 부분",
    minSize: "최소 크기",
    maxSize: "최대 크기",
    modifiedSince: "이후에 수정됨",
    modifiedBefore: "이전에 수정됨",
  },
  order: "정렬",
  orders: { key: "경로순", newest: "최신순", largest: "큰 파일순" },
  results: "검색 결과",
  path: "경로",
  size: "크기",
  modified: "수정 시각",
  noResults: "모든 조건에 맞는 파일이 없습니다",
  noResultsText: "태그와 메타데이터 값은 대소문자를 구분합니다. 삭제된 파일과 이전 버전은 검색하지 않습니다.",
  noIndex: "이 버킷에는 검색 인덱스가 없어 검색할 때 모든 파일의 항목을 읽습니다.",
  switchIndexOn: "인덱스 켜기",
  indexIncomplete: "검색 인덱스를 만드는 중입니다. 완료될 때까지는 검색할 때 모든 파일의 항목을 읽습니다.",

  index: "검색 인덱스",
  indexText: "큰 버킷에서 태그, 메타데이터, 크기, 날짜, 이름으로 빠르게 검색할 수 있습니다.",
  removing: "꺼짐. 인덱스를 삭제하는 중입니다.",
  building: (done: number, all: number) => `만드는 중: 파일 ${count(all)}개 중 ${count(done)}개`,
  ready: (files: number, waiting: number) =>
    `준비됨: 파일 ${count(files)}개${waiting ? `, 대기 중인 변경 ${count(waiting)}건` : ""}`,
  verbs: { enable: "켜기", rebuild: "다시 만들기", disable: "끄기" },
  effects: {
    enable: "인덱스는 백그라운드에서 만들어지며 이후 모든 변경을 반영합니다. 파일마다 약 350바이트를 사용합니다.",
    rebuild: "인덱스가 다시 완성될 때까지 검색이 느려집니다.",
    disable: "인덱스가 삭제되고 검색이 느려집니다. 파일은 변경되지 않습니다.",
  },
};
