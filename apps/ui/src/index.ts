import "./styles/index.css";
import { supportTranslators } from "./translators/support-translators.ts";

supportTranslators();

export * from "./components/button.tsx";
export * from "./components/choice.tsx";
export * from "./components/code.tsx";
export * from "./components/copy-button.tsx";
export * from "./components/empty.tsx";
export * from "./components/facts.tsx";
export * from "./components/field.tsx";
export * from "./components/fold.tsx";
export { Form, useSubmissions } from "./components/form.tsx";
export * from "./components/hold-button.tsx";
export * from "./components/icon.tsx";
export * from "./components/initial.tsx";
export * from "./components/language-select.tsx";
export * from "./components/later.tsx";
export * from "./components/link.tsx";
export * from "./components/list.tsx";
export * from "./components/money.tsx";
export * from "./components/nav.tsx";
export * from "./components/notice.tsx";
export * from "./components/page.tsx";
export * from "./components/qr-code.tsx";
export * from "./components/seal.tsx";
export * from "./components/section.tsx";
export * from "./components/share-button.tsx";
export * from "./components/sheet.tsx";
export * from "./components/short-code.tsx";
export * from "./components/steps.tsx";
export * from "./components/switch.tsx";
export * from "./components/table.tsx";
export * from "./components/toast.tsx";
export * from "./components/verbatim.tsx";
export * from "./components/waiting.tsx";
export * from "./components/when.tsx";
export * from "./focus.ts";
export * from "./format.ts";
export { chooseLanguage, defineMessages, LANGUAGE_NAMES, type Language, language } from "./i18n.ts";
export type { IconName } from "./icon-paths.ts";
export type { UiMessages } from "./messages.ts";
export {
  closeOnBack,
  currentVisit,
  eraseRoute,
  go,
  type Route,
  redirect,
  route,
  wentBackTo,
} from "./route.ts";
export * from "./theme.ts";
export * from "./use-close-on-back.ts";
