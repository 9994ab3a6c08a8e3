import type { en } from "./en";

export const ko: typeof en = {
  branding: "브랜딩",
  purpose: "이 이름, 로고, 색상은 로그인 전을 포함해 콘솔의 모든 사용자에게 표시됩니다.",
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
