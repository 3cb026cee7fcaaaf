import { Fragment, type MouseEvent, type ReactNode, useEffect, useId, useState } from 'react';
import { describeHelp, type OfferText } from '../../../forks/help/describeHelp.ts';
import { tryOffer } from '../../../forks/help/tryOffer.ts';
import type { Offer } from '../../../forks/help/whatHelps.ts';
import { formatDuration } from '../../../format/duration.ts';
import { LIVE_LIMITS } from '../../../live-protocol/limits.ts';
import type { Micros } from '../../../simulation/kernel/types.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import { Button } from '../../../ui/index.ts';
import type { Playground } from '../../../worlds/shared/picture/playground.ts';
import { findMoves } from '../../controls/playgroundMoves.ts';
import { usePlayground } from '../../controls/usePlayground.ts';
import { useSession, useSessionStore } from '../../panels/useSession.ts';
import { closeWhy, type WhyQuery } from '../../panels/whyStore.ts';
import { TroubleshootLink } from './TroubleshootLink.tsx';
import { useWhatHelps } from './useWhatHelps.ts';
import styles from './WhatHelps.module.css';

type WhatHelpsProps = {
  readonly query: WhyQuery;
  readonly isEmbedded: boolean;
  /** They stand between the offers and the link to Troubleshoot. */
  readonly children: ReactNode;
};

/** What follows the steps of *Why?* in a playground: the best of the panel's moves, as tried on forks of the run. */
export function WhatHelps({ query, isEmbedded, children }: WhatHelpsProps) {
  const playground = usePlayground();
  const world = useSession((state) => state.world);
  const { isFollowing } = useFollowing();
  const help = useWhatHelps(query, playground);
  if (help === undefined) return children;
  const sections = help === 'pending' ? [] : describeHelp(help, world);
  const offers = sections.flatMap((section) => section.offers.map(({ offer }) => offer));
  const primary = offers.find(({ isInPast }) => !(isFollowing && isInPast));
  const fixIds = offers.flatMap(({ moves }) => moves).find(({ kind }) => kind === 'fix')?.setting?.option.fixIds;
  return (
    <>
      <div className={styles.help} data-what-helps="">
        <div className={styles.head}>
          <h3>What helps</h3>
          {isFollowing && <span className={styles.muted}>{`tried at ${formatDuration(query.askedMicros)}`}</span>}
        </div>
        <div aria-live="polite">
          {help === 'pending' && <p className={styles.muted}>Trying the controls …</p>}
          {sections.map((section) => (
            <Fragment key={section.outlook}>
              <p className={styles.outlook}>{section.outlook}</p>
              {section.offers.map((text) => (
                <OfferRow
                  key={text.title}
                  {...text}
                  playground={playground}
                  askedMicros={query.askedMicros}
                  isPrimary={text.offer === primary}
                />
              ))}
            </Fragment>
          ))}
        </div>
      </div>
      {children}
      {fixIds && <TroubleshootLink query={query} fixIds={fixIds} opensNewTab={isEmbedded || isFollowing} />}
    </>
  );
}

type OfferRowProps = OfferText & {
  readonly playground: Playground;
  readonly askedMicros: Micros;
  readonly isPrimary: boolean;
};

function OfferRow({ offer, title, effect, caveat, playground, askedMicros, isPrimary }: OfferRowProps) {
  const titleId = useId();
  const onTry = useTry(offer, playground, askedMicros);
  return (
    <div className={styles.offer}>
      <div>
        <h4 id={titleId}>{title}</h4>
        <p>{effect}</p> {caveat && <p className={styles.muted}>{caveat}</p>}
      </div>
      {onTry && (
        <Button kind={isPrimary ? 'primary' : 'quiet'} aria-describedby={titleId} onClick={onTry}>
          Try it
        </Button>
      )}
    </div>
  );
}

/** The handler of *Try it*. A following phone sends a request, and has no handler if the presenter would refuse that. */
function useTry(offer: Offer, playground: Playground, askedMicros: Micros): ((event: MouseEvent) => void) | undefined {
  const session = useSessionStore();
  const { isFollowing, canAct } = useFollowing();
  const commands = offer.moves.flatMap((move) => move.commands);
  const isOutdated = useSession((state) => isFollowing && findMoves(state, playground, commands) === undefined);
  const [request, setRequest] = useState<{ readonly isByKeyboard: boolean }>();
  // The answer stays until the request has taken effect, so that one which came too soon can be repeated.
  useEffect(() => {
    if (request !== undefined && isOutdated) returnToControls(offer, request.isByKeyboard);
  }, [request, isOutdated, offer]);
  if (!isFollowing)
    return ({ detail }) => {
      tryOffer(session, offer, askedMicros);
      returnToControls(offer, detail === 0);
    };
  if (!canAct || offer.isInPast || isOutdated || commands.length > LIVE_LIMITS.maxGestureCommands) return undefined;
  return ({ detail }) => {
    session.getState().performAll(commands);
    setRequest({ isByKeyboard: detail === 0 });
  };
}

/** After a click, no control takes the focus, because Space would then undo the fix instead of pausing. */
function returnToControls({ moves }: Offer, isByKeyboard: boolean): void {
  closeWhy();
  if (!isByKeyboard) return;
  const rowId = moves[0]?.setting?.row.id;
  const find = (selector: string) => document.querySelector<HTMLElement>(selector);
  requestAnimationFrame(() => {
    const control = rowId === undefined ? null : find(`[data-fix="${rowId}"] :is(input, button)`);
    (control ?? find('[data-next]') ?? find('[data-panel-content]:not([hidden])'))?.focus();
  });
}
