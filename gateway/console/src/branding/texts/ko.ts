import type { en } from "./en";

export const ko: typeof en = {
  branding: "브랜딩",
  purpose:
    "테넌트에 자체 설정이 없으면 머리글, 로그인 페이지, 링크 페이지에 이 이름과 로고, 색상이 표시됩니다. “Coffer Frankfurt”처럼 클러스터마다 고유한 이름을 지정하세요.",
  purposeOfTenant:
    "테넌트의 사용자에게 이 이름, 로고, 색상이 표시됩니다. 링크를 받은 사람과 테넌트의 호스트 이름으로 접속한 방문자에게도 표시됩니다.",
  hosts: "호스트 이름",
  editHosts: "호스트 이름 편집",
  hostsHint: "이름을 쉼표로 구분하세요. 테넌트가 소유한 이름만 지정하고, 제공자 자신의 이름은 지정하지 마세요.",
  noHosts: "없음. 제공자가 지정합니다.",
  editBranding: "브랜딩 편집",
  productName: "제품 이름",
  accent: "강조 색상",
  accentHint: "너무 밝거나 어두운 색상은 글자를 읽을 수 있도록 조정됩니다.",
  accentFormat: "#0b7285 형식으로 입력하세요.",
  pickColor: "색상 선택",
  logo: "로고",
  logoHint: (size) => `PNG, JPEG, WebP 또는 SVG, 최대 ${size}. 브라우저 탭 아이콘으로도 사용됩니다.`,
  logoTooLarge: "파일이 너무 큽니다.",
  chooseFile: "파일 선택",
  preview: "미리 보기",
  reset: "기본값 복원",
  wasReset: "기본 브랜딩으로 복원했습니다.",
};
