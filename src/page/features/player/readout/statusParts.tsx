import { useEffect, useEffectEvent, useState } from 'react';
import { spellOut } from '#common/format/spoken.ts';
import { Button } from '../../../ui/index.ts';
import styles from './Readout.module.css';

/** A screen reader hears of a harm once it has lasted this long, and not again when only its amount changes. */
const ANNOUNCE_DELAY_MS = 600;

type HarmAnnouncementProps = {
  /** Identifies the harm. Undefined if there is none. */
  readonly harm: unknown;
  readonly hasRecovered: boolean;
  readonly sentence: string;
};

/** A live region for each new harm, and for the recovery from one. */
export function HarmAnnouncement({ harm, hasRecovered, sentence }: HarmAnnouncementProps) {
  const [announced, setAnnounced] = useState<{ readonly harm: unknown; readonly text: string }>();
  const announce = useEffectEvent(() => {
    if (harm === announced?.harm) return;
    if (harm !== undefined) setAnnounced({ harm, text: `Warning. ${sentence}` });
    else if (hasRecovered) setAnnounced({ harm, text: `The warning has ended. ${sentence}` });
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: another harm starts the delay again.
  useEffect(() => {
    const timer = setTimeout(announce, ANNOUNCE_DELAY_MS);
    return () => clearTimeout(timer);
  }, [harm, hasRecovered]);
  return <span role="status">{announced && spellOut(announced.text)}</span>;
}

type WhyButtonProps = { readonly hasHarm: boolean; readonly isPrimary?: boolean; readonly onAsk: () => void };

/** It outlasts the harm while it has the keyboard's focus. */
export function WhyButton({ hasHarm, isPrimary = false, onAsk }: WhyButtonProps) {
  const [hasFocus, setHasFocus] = useState(false);
  if (!hasHarm && !hasFocus) return null;
  return (
    <Button
      kind={isPrimary ? 'primary' : 'quiet'}
      className={styles.why}
      aria-keyshortcuts="W"
      aria-disabled={!hasHarm}
      onFocus={({ currentTarget }) => setHasFocus(currentTarget.matches(':focus-visible'))}
      onBlur={() => setHasFocus(false)}
      onClick={hasHarm ? onAsk : undefined}
    >
      Why?
    </Button>
  );
}
