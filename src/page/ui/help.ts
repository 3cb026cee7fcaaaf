import { useEffect } from 'react';
import { create } from 'zustand';

/** A group of shortcuts in the help dialog that `?` opens. Sections are listed in mount order. */
export type HelpSection = {
  readonly title: string;
  readonly rows: readonly { readonly keys: readonly string[]; readonly description: string }[];
};

const useHelpStore = create<{ readonly sections: readonly HelpSection[] }>(() => ({ sections: [] }));

/** Registers a section while the component is mounted. `section` must keep its identity between renders. */
export function useHelpSection(section: HelpSection | undefined): void {
  useEffect(() => {
    if (section === undefined) return;
    useHelpStore.setState(({ sections }) => ({ sections: [...sections, section] }));
    return () => useHelpStore.setState(({ sections }) => ({ sections: sections.filter((other) => other !== section) }));
  }, [section]);
}

/** The sections of all mounted components. */
export const useHelpSections = (): readonly HelpSection[] => useHelpStore((state) => state.sections);

/** Whether the event target is a form control or editable, so that shortcuts must ignore its keys. */
export function isTyping(target: EventTarget | null): boolean {
  if (!(target instanceof HTMLElement)) return false;
  return target.isContentEditable || ['INPUT', 'TEXTAREA', 'SELECT'].includes(target.tagName);
}
