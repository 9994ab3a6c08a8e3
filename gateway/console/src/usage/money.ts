import { locale } from "../language/catalogue";
import type { Notation } from "../ui/ReadingInput";
import { t } from "./texts";

/** These formats take the server's decimal strings as they are, so no digit is lost or rounded. */
function exactly(value: string, options: Intl.NumberFormatOptions): string {
  return new Intl.NumberFormat(locale, { ...options, maximumFractionDigits: 12 }).format(value as `${number}`);
}

export const money = (value: string, currency: string) => exactly(value, { style: "currency", currency });

export const quantity = (value: string) => exactly(value, {});

const DECIMAL_MARK = quantity("0.5").includes(",") ? "," : ".";

/** A price as it stands in a form. */
export const editablePrice = (price: string) => price.replace(".", DECIMAL_MARK);

/**
 * A typed price as the server takes it, or undefined if it is none.
 * The decimal mark of another language is accepted too, unless it could separate thousands.
 */
function parsePrice(typed: string): string | undefined {
  const text = typed.trim();
  const ambiguous = /^[1-9]\d{0,2}[.,]\d{3}$/.test(text) && !text.includes(DECIMAL_MARK);
  const valid = /^(\d{0,12}[.,])?\d{1,12}$/.test(text) && !ambiguous;
  return valid ? text.replace(",", ".") : undefined;
}

const unspaced = (text: string) => text.replace(/\s/g, "");

/** Reads a bare number, or a price as the console shows it in this currency. The currency may still be incomplete. */
export function priceNotation(currency: string): Notation<string> {
  const show = (price: string) => (/^[a-z]{3}$/i.test(currency) ? money(price, currency) : quantity(price));
  const readShown = (text: string) => {
    const [amount = ""] = text.split(" / ");
    const price = parsePrice(amount.replace(new RegExp(`[^\\d${DECIMAL_MARK}]`, "g"), ""));
    return price && /[^\d\s.,]/.test(amount) && unspaced(show(price)) === unspaced(amount) ? price : undefined;
  };
  return {
    kind: "price",
    read: (text) => parsePrice(text) ?? readShown(text),
    write: editablePrice,
    explain: show,
    remedy: t.badPrice,
  };
}
