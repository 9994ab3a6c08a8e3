import type { MouseEvent } from "react";

/** Guards a button that uses the fields around it without sending a form. A field that has refused its text still has its former value. */
export const ifReadable = (action: () => void) => (event: MouseEvent<HTMLElement>) => {
  const inputs = event.currentTarget.closest("fieldset, form, section")?.querySelectorAll("input") ?? [];
  const refused = [...inputs].find((input) => input.validity.customError);
  if (refused) refused.reportValidity();
  else action();
};
