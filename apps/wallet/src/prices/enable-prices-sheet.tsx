import { Sheet } from "@mobilecoin-ts/ui";
import { messages } from "./messages.ts";
import { PresetForm } from "./preset-form.tsx";

/** Lets the user turn on local currency without leaving the page. */
export function EnablePricesSheet({ onClose }: { readonly onClose: () => void }) {
  return (
    <Sheet open title={messages.title} onClose={onClose}>
      <PresetForm onEnabled={onClose} />
    </Sheet>
  );
}
