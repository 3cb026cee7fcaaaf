import type { ReactNode } from 'react';
import { useFollowing } from '../../../state/liveSession.ts';
import { WarningIcon } from '../../../ui/index.ts';
import { queryFixes } from '../../panels/RunAnalysis/runAnalysisQueries.ts';
import { useSessionStore } from '../../panels/useSession.ts';
import { askWhy } from '../../panels/whyStore.ts';
import styles from './CurrentHarms.module.css';
import { PanelLink } from './PanelLink.tsx';
import textStyles from './text.module.css';
import { type SideHarms, useCurrentHarms } from './useCurrentHarms.ts';

const MAX_HARMS = 3;

/** In free play, what is wrong at the moment in view, with both questions about it. Otherwise, `fallback`. */
export function CurrentHarms({ fallback }: { readonly fallback: ReactNode }) {
  const sides = useCurrentHarms();
  if (sides.length === 0) return fallback;
  return sides.map((side) => <HarmCard key={side.session.getState().side} {...side} />);
}

/** The worst current harm, above a phone's timeline. Otherwise, `fallback`. */
export function CurrentHarmRow({ fallback }: { readonly fallback: ReactNode }) {
  // Each tab of a comparison has its own headline.
  const side = useCurrentHarms().find(({ label }) => label === undefined);
  return side ? <HarmCard {...side} harms={side.harms.slice(0, 1)} isRow /> : fallback;
}

function HarmCard({ session, label, harms, isRow = false }: SideHarms & { readonly isRow?: boolean }) {
  const page = useSessionStore();
  const { isFollowing } = useFollowing();
  const { about, invariantId } = harms[0]!;
  // The harm could end, and take a button away before it is pressed.
  const pause = () => isFollowing || page.getState().pause();
  const ask = () => askWhy(session, about, about.kind === 'run' ? session.getState().viewMicros : undefined);
  return (
    <section className={isRow ? styles.row : styles.card} aria-label={`What is wrong${label ? ` in “${label}”` : ''}`}>
      {label && <p className={textStyles.eyebrow}>{label}</p>}
      {harms.slice(0, MAX_HARMS).map(({ text, detail, isCritical }, index) => (
        <p key={index} className={styles.harm}>
          {isCritical && <WarningIcon size={16} />}
          <strong>{text}</strong> {!isRow && detail}
        </p>
      ))}
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the events come from its buttons. */}
      <div className={textStyles.links} onFocus={pause} onPointerDown={pause}>
        <PanelLink onPress={ask}>Why?</PanelLink>
        <PanelLink onPress={() => queryFixes(session, invariantId)}>What would have saved it?</PanelLink>
      </div>
    </section>
  );
}
