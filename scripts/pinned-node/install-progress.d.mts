interface LockedPackage {
  readonly link?: boolean;
  readonly os?: string | readonly string[];
  readonly cpu?: string | readonly string[];
}

export function describeInstall(root: string, packages: Readonly<Record<string, LockedPackage>>): string;
