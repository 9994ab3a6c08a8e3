import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { parseSize } from "./src/language/amounts.ts";

const examples = readFileSync(new URL("../../common/src/test/resources/sizes.txt", import.meta.url), "utf8");

test("the console reads sizes as the server does", () => {
  for (const line of examples.trim().split("\n").slice(1)) {
    const [text = "", bytes] = line.split("|");
    assert.equal(parseSize(text), Number(bytes), text);
  }
});
