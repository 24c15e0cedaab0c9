import type { ComponentChildren } from "preact";
import { useId } from "preact/hooks";
import "./switch.css";

export interface SwitchProps {
  /** The label, describing the enabled state, such as `Lock after five minutes`. */
  readonly children: ComponentChildren;
  readonly checked: boolean;
  readonly onChange: (checked: boolean) => void;
  /** An explanation of the setting's effect. */
  readonly hint?: ComponentChildren;
  readonly disabled?: boolean | undefined;
}

/** Renders an on/off setting that takes effect immediately. */
export function Switch({ children, checked, onChange, hint, disabled }: SwitchProps) {
  const id = useId();
  return (
    <div class="switch">
      <label class="switch-line">
        <input
          class="switch-box"
          type="checkbox"
          checked={checked}
          disabled={disabled}
          aria-describedby={hint === undefined ? undefined : id}
          onChange={(event) => onChange(event.currentTarget.checked)}
        />
        <span>{children}</span>
      </label>
      {hint !== undefined && (
        <div class="switch-hint" id={id}>
          {hint}
        </div>
      )}
    </div>
  );
}
