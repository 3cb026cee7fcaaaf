import { type MouseEvent, useState } from 'react';
import { PLAYGROUNDS } from '#worlds/registry/playgrounds.ts';
import { TOURS, type TourListing } from '#worlds/registry/tours.ts';
import { useFinishedTours } from '../../state/finishedTours.ts';
import { to } from '../../state/route.ts';
import { Button, LinkButton, lazyComponent, ShareIcon } from '../../ui/index.ts';
import styles from './TourPlayer.module.css';

const ShareTourDialog = lazyComponent('the link', () => import('./ShareTourDialog.tsx'));

/** The next unfinished tour in the workshops' order, or simply the next one. */
function findNextTour(current: TourListing, finished: readonly string[]): TourListing {
  const index = TOURS.indexOf(current);
  const others = [...TOURS.slice(index + 1), ...TOURS.slice(0, index)];
  return others.find(({ name }) => !finished.includes(name)) ?? others[0]!;
}

/** A plain link to a setup would resume its last run. */
function openFreshRun(event: MouseEvent<HTMLAnchorElement>): void {
  if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
  event.preventDefault();
  location.assign(event.currentTarget.hash);
}

/** What a tour ends with: its playground, the next tour and *Share*. */
export function NextSteps({ listing }: { readonly listing: TourListing }) {
  const next = findNextTour(listing, useFinishedTours());
  const [isSharing, setSharing] = useState(false);
  return (
    <>
      <LinkButton
        kind="primary"
        className={styles.playground}
        href={to.play(PLAYGROUNDS[listing.world].preset)}
        onClick={openFreshRun}
      >
        Break it in the playground
      </LinkButton>
      <LinkButton
        className={styles.nextTour}
        href={to.tour(next.name)}
      >{`Next tour: ${PLAYGROUNDS[next.world].name}`}</LinkButton>
      <Button icon={<ShareIcon />} className={styles.share} onClick={() => setSharing(true)}>
        Share
      </Button>
      {isSharing && <ShareTourDialog listing={listing} onClose={() => setSharing(false)} />}
    </>
  );
}
