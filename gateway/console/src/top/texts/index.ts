import { catalogue } from "../../language/catalogue";
import { de } from "./de";
import { en } from "./en";
import { ko } from "./ko";

export const t = catalogue(en, { de, ko });
