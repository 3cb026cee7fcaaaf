import { create } from 'zustand';

type AllowedCodeState = {
  /** Code that the user wrote or agreed to run. Code from a link is only displayed until then. */
  readonly allowed: ReadonlySet<string>;
};

const useAllowedCodeStore = create<AllowedCodeState>(() => ({ allowed: new Set() }));

const includesCode = ({ allowed }: AllowedCodeState, code: string | undefined): boolean =>
  code !== undefined && allowed.has(code);

export const isCodeAllowed = (code: string | undefined): boolean => includesCode(useAllowedCodeStore.getState(), code);

export const useIsCodeAllowed = (code: string | undefined): boolean =>
  useAllowedCodeStore((state) => includesCode(state, code));

export function allowCode(code: string): void {
  if (isCodeAllowed(code)) return;
  useAllowedCodeStore.setState(({ allowed }) => ({ allowed: new Set(allowed).add(code) }));
}
