import type { ComponentChildren } from "preact";

/** Returns a story that enters `typed` in each of a form's amount fields, and submits it. */
export function openReview(page: ComponentChildren, typed = "1") {
  const submit = (element: HTMLElement | null) => {
    const fields = element?.querySelectorAll<HTMLInputElement>("input[inputmode=decimal]") ?? [];
    for (const field of fields) {
      field.value = typed;
      field.dispatchEvent(new Event("input", { bubbles: true }));
    }
    setTimeout(() => element?.querySelector("form")?.requestSubmit());
  };
  return <div ref={submit}>{page}</div>;
}
