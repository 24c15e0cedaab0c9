import { useRouter, withBase } from "vitepress";
import { defineComponent, h, onMounted, onUnmounted, ref, shallowRef, type VNode } from "vue";
import { type Pagefind, SEARCH_DIRECTORY, type SearchResult, search } from "./search-results.ts";

const loadPagefind = (): Promise<Pagefind> =>
  import(/* @vite-ignore */ withBase(`/${SEARCH_DIRECTORY}pagefind.js`));

/** The top bar's search button and its dialog, which Ctrl-K also opens. */
export const SearchBox = defineComponent(() => {
  const router = useRouter();
  const dialog = ref<HTMLDialogElement>();
  const results = shallowRef<readonly SearchResult[]>([]);
  const status = ref("");
  let latest: Promise<readonly SearchResult[]> = Promise.resolve([]);

  async function findResults(query: string): Promise<readonly SearchResult[]> {
    return query.trim() === "" ? [] : search(await loadPagefind(), query);
  }

  async function update(query: string): Promise<void> {
    const current = findResults(query);
    latest = current;
    try {
      const found = await current;
      if (current !== latest) return;
      results.value = found;
      status.value = found.length === 0 && query.trim() !== "" ? "No page matches. Try fewer words." : "";
    } catch {
      status.value = "The search index could not be loaded. Reload the page.";
    }
  }

  async function openFirstResult(event: Event): Promise<void> {
    event.preventDefault();
    const [first] = await latest;
    if (first === undefined) return;
    dialog.value?.close();
    await router.go(first.url);
  }

  function moveFocus(event: KeyboardEvent): void {
    if (event.key !== "ArrowDown" && event.key !== "ArrowUp") return;
    event.preventDefault();
    const stops = [...(dialog.value?.querySelectorAll<HTMLElement>("input, a") ?? [])];
    const position = stops.findIndex((stop) => stop.matches(":focus"));
    stops[position + (event.key === "ArrowDown" ? 1 : -1)]?.focus();
  }

  function open(): void {
    dialog.value?.showModal();
    dialog.value?.querySelector("input")?.select();
  }

  function openOnShortcut(event: KeyboardEvent): void {
    if (event.key !== "k" || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    open();
  }

  onMounted(() => addEventListener("keydown", openOnShortcut));
  onUnmounted(() => removeEventListener("keydown", openOnShortcut));

  const close = () => dialog.value?.close();

  function renderResult({ url, excerpt, meta }: SearchResult): VNode {
    return h("li", { key: url }, [
      h("a", { href: url, onClick: close }, [h("strong", meta.title), h("span", { innerHTML: excerpt })]),
    ]);
  }

  return () =>
    h("div", { class: "site-search" }, [
      h("button", { type: "button", "aria-label": "Search", onClick: open }, [
        h("span", { class: "vpi-search" }),
        h("span", { class: "label" }, "Search"),
      ]),
      h("dialog", { ref: dialog, closedby: "any", "aria-label": "Search", onKeydown: moveFocus }, [
        h("form", { role: "search", onSubmit: openFirstResult }, [
          h("input", {
            "aria-label": "Search the manual",
            placeholder: "Search the manual",
            autocapitalize: "off",
            onInput: ({ target }: Event) => target instanceof HTMLInputElement && update(target.value),
          }),
          h("button", { type: "button", onClick: close }, "Close"),
        ]),
        h("p", { role: "status" }, status.value),
        h("ol", results.value.map(renderResult)),
      ]),
    ]);
});
