import type { ReactNode } from 'react';
import { SAVE_TAKE_HOME } from '#engine/curriculum/takeHome.ts';
import { type Deal, getListing, getPoints, getScore, isSolved, MAX_POINTS, type Tries } from '#runs/on-call/shift.ts';
import { LOCAL_LINK_WARNING } from '../../../state/absoluteUrl.ts';
import { isLocalUrl } from '../../../state/publishedUrl.ts';
import { QrCode } from '../../../ui/QrCode.tsx';
import type { ShiftResults } from '../../room/shiftResults.ts';
import { RoomAddress } from '../../share/RoomQrDialog.tsx';
import text from '../guide/text.module.css';
import styles from './ShiftStep.module.css';

type Summary = {
  readonly headline: string;
  readonly rows: readonly { readonly title: string; readonly result: string }[];
};

const NO_SCORE = 'That’s the workshop';

function summarizePhones(deals: readonly Deal[], { scores, incidents }: ShiftResults): Summary {
  return {
    headline: scores.length > 0 ? `Our best score: ${scores[0]} of ${MAX_POINTS * deals.length}` : NO_SCORE,
    rows: incidents
      .filter(({ playerCount }) => playerCount > 0)
      .map(({ title, rightShare }) => ({ title, result: `${Math.round(100 * rightShare)}% right at the first try` })),
  };
}

/** A shift that was cut short counts the incidents that the room has solved. */
function summarizeScreen(deals: readonly Deal[], tries: Tries): Summary {
  const solved = deals.filter((deal, index) => isSolved(deal, tries[index]));
  return {
    headline: solved.length > 0 ? `We scored ${getScore(deals, tries)} of ${MAX_POINTS * solved.length}` : NO_SCORE,
    rows: solved.map((deal, index) => ({
      title: getListing(deal).title,
      result: `${getPoints(deal, tries[index]!)} points`,
    })),
  };
}

type Props = {
  readonly deals: readonly Deal[];
  /** Those of a live room's phones. */
  readonly results: ShiftResults | undefined;
  /** Those of the shift on the screen. */
  readonly tries: Tries;
  readonly takeHomeUrl: string;
  /** Below the results. */
  readonly children: ReactNode;
};

/** A projector's last screen: the room's results, and the way to the take-home. */
export function ClosingScreen({ deals, results, tries, takeHomeUrl, children }: Props) {
  const hasPhonePlays = results?.incidents.some(({ playerCount }) => playerCount > 0);
  const { headline, rows } = results && hasPhonePlays ? summarizePhones(deals, results) : summarizeScreen(deals, tries);
  return (
    <div className={styles.closing}>
      <section aria-label="The room’s results">
        <h2 className={text.title}>{headline}</h2>
        {rows.map(({ title, result }) => (
          <p key={title} className={styles.result}>
            {title} <strong>{result}</strong>
          </p>
        ))}
        {children}
      </section>
      <section aria-label="The take-home">
        <QrCode text={takeHomeUrl} label={`QR code of ${takeHomeUrl}`} />
        <p>
          Open this on the device that you used today, and press <strong>{SAVE_TAKE_HOME}</strong>.
        </p>
        <RoomAddress url={takeHomeUrl} />
        {isLocalUrl(takeHomeUrl) && <p>{LOCAL_LINK_WARNING}</p>}
      </section>
    </div>
  );
}
