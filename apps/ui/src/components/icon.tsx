import { ICON_PATHS, type IconName } from "../icon-paths.ts";

export interface IconProps {
  readonly name: IconName;
  /** The size in pixels. Defaults to 20, which suits body text. */
  readonly size?: number | undefined;
}

/** Renders a decorative icon that is hidden from screen readers. */
export function Icon({ name, size = 20 }: IconProps) {
  return (
    <svg class="icon" width={size} height={size} viewBox="0 0 24 24" aria-hidden="true">
      <path
        d={ICON_PATHS[name]}
        fill="none"
        stroke="currentColor"
        stroke-width={(1.5 * 24) / size}
        stroke-linecap="round"
        stroke-linejoin="round"
      />
    </svg>
  );
}
