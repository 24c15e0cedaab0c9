import type { ComponentChildren } from "preact";

/** Returns a story that enters 1 in each of a form's amount fields, and opens its review. */
export function openReview(page: ComponentChildren) {
  const submit = (element: HTMLElement | null) => {
    const fields = element?.querySelectorAll<HTMLInputElement>("input[inputmode=decimal]") ?? [];
    for (const field of fields) {
      field.value = "1";
      field.dispatchEvent(new Event("input", { bubbles: true }));
    }
    setTimeout(() => element?.querySelector("form")?.requestSubmit());
  };
  return <div ref={submit}>{page}</div>;
}
