/** Replaces Fabric's native UI manager with a tree of plain objects. There is no layout or drawing. */
import type { Control, MountedWebView, Screen } from "../protocol.ts";
import { call } from "./system.ts";

interface Props {
  readonly text?: string;
  readonly accessibilityLabel?: string;
  readonly accessibilityState?: { readonly disabled?: boolean };
  readonly role?: string;
  readonly accessibilityRole?: string;
  readonly newSource?: { readonly html?: string; readonly baseUrl?: string };
  readonly messagingModuleName?: string;
}

interface View {
  readonly tag: number;
  readonly name: string;
  readonly props: Props;
  readonly children: View[];
  /** React's handle, which identifies the target of an event. */
  readonly handle: unknown;
}

const TEXT_VIEWS = new Set(["RCTText", "RCTSelectableText"]);

let roots: View[] = [];
let hasChanged = false;
/** React renders the result of a press or a keystroke before the next event. */
let isUserEvent = false;
let handleEvent: (target: unknown, type: string, payload: object) => void;

const withProps = (view: View, props: Props): View => ({ ...view, props: { ...view.props, ...props } });

export const nativeFabricUIManager = {
  createNode: (tag: number, name: string, _root: number, props: Props | null, handle: unknown): View => ({
    ...{ tag, name, handle },
    props: props ?? {},
    children: [],
  }),
  cloneNodeWithNewChildren: (view: View): View => ({ ...view, children: [] }),
  cloneNodeWithNewProps: withProps,
  cloneNodeWithNewChildrenAndProps: (view: View, props: Props) => withProps({ ...view, children: [] }, props),
  createChildSet: (): View[] => [],
  appendChild: (parent: View, child: View) => parent.children.push(child),
  appendChildToSet: (views: View[], child: View) => views.push(child),
  completeRoot(_root: number, views: View[]) {
    roots = views;
    hasChanged = true;
  },
  registerEventHandler(handler: typeof handleEvent) {
    handleEvent = handler;
  },
  dispatchCommand({ tag, name }: View, command: string, [argument]: unknown[]) {
    if (name === "RNCWebView") void call("commandWebView", tag, command, argument);
  },
  setIsJSResponder() {},
  unstable_DefaultEventPriority: 0,
  unstable_DiscreteEventPriority: 1,
  unstable_ContinuousEventPriority: 2,
  unstable_IdleEventPriority: 3,
  unstable_getCurrentEventPriority: () => (isUserEvent ? 1 : 0),
};

function flatten(views: View[]): View[] {
  return views.flatMap((view) => [view, ...(TEXT_VIEWS.has(view.name) ? [] : flatten(view.children))]);
}

function textOf({ name, props, children }: View): string {
  return name === "RCTRawText" ? (props.text ?? "") : children.map(textOf).join("");
}

/** Sends an event to a view, unless it has been unmounted. */
export function emitViewEvent(tag: number, type: string, payload: object): void {
  const view = flatten(roots).find((candidate) => candidate.tag === tag);
  isUserEvent = type === "topClick" || type === "topChange";
  if (view !== undefined) handleEvent(view.handle, type, { ...payload, target: tag });
  isUserEvent = false;
}

/** Returns the screen if React has committed since the last call. */
export function changedScreen(): Screen | undefined {
  if (!hasChanged) return undefined;
  hasChanged = false;
  const texts: string[] = [];
  const controls: Control[] = [];
  const webViews: MountedWebView[] = [];
  for (const view of flatten(roots)) {
    const { tag, name, props } = view;
    if (TEXT_VIEWS.has(name)) texts.push(textOf(view));
    if (name.includes("TextInput") || (props.role ?? props.accessibilityRole) === "button") {
      const label = props.accessibilityLabel ?? textOf(view);
      controls.push({ tag, label, isDisabled: props.accessibilityState?.disabled === true });
    }
    if (name === "RNCWebView") {
      const { newSource: { html = "", baseUrl } = {}, messagingModuleName = "" } = props;
      webViews.push({ tag, html, baseUrl, messagingModuleName });
    }
  }
  return { texts, controls, webViews };
}
