import { type MouseEvent, useEffect, useId, useState } from 'react';
import { formatDuration } from '#common/format/duration.ts';
import { getFirstSentence } from '#common/utils/text.ts';
import type { NamedFailure } from '#engine/narration/fix.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import { describeMissedStep } from '#runs/dares/missedSteps.ts';
import { describeForecast, describeMissingOffers, describeOffer } from '#runs/forks/help/describeHelp.ts';
import { nameMoves } from '#runs/forks/help/moves.ts';
import type { Offer } from '#runs/forks/help/offers.ts';
import { tryOffer } from '#runs/forks/help/tryOffer.ts';
import type { Help } from '#runs/forks/help/whatHelps.ts';
import { LIVE_LIMITS } from '#runs/live-protocol/limits.ts';
import { useFollowing } from '../../state/liveSession.ts';
import { closeWhy, discardCard } from '../../state/sidePanel/sidePanel.ts';
import type { WhyQuery } from '../../state/sidePanel/whyQuery.ts';
import { runOrDefer } from '../../ui/deferredUpdates.ts';
import { Button } from '../../ui/index.ts';
import { findMoves } from '../controls/playgroundMoves.ts';
import { usePlayground } from '../controls/usePlayground.ts';
import { useSession, useSessionStore } from '../session/useSession.ts';
import { TroubleshootLink } from './TroubleshootLink.tsx';
import type { HelpSearch } from './useWhatHelps.ts';
import styles from './WhatHelps.module.css';

type WhatHelpsProps = HelpSearch & {
  readonly query: WhyQuery;
  readonly isEmbedded: boolean;
  /** The one that the run's story names. */
  readonly failure: NamedFailure | undefined;
};

/** The forecast of *Why?* in a playground: the best moves, as tried on forks of the run. */
export function WhatHelps({ query, isPending, help, missedSteps, isEmbedded, failure }: WhatHelpsProps) {
  const { isFollowing } = useFollowing();
  const notice = isPending ? 'Trying the controls …' : describeMissingOffers(help);
  return (
    <>
      <div className={styles.help} data-what-helps="" aria-live="polite">
        {notice && (
          <p className={help?.recoveryMicros === undefined && !help?.isOver ? styles.muted : undefined}>{notice}</p>
        )}
        {help && help.offers.length > 0 && (
          <Offers help={help} askedMicros={query.askedMicros} missedSteps={missedSteps} />
        )}
      </div>
      <TroubleshootLink failure={failure} opensNewTab={isEmbedded || isFollowing} />
    </>
  );
}

type OffersProps = Pick<HelpSearch, 'missedSteps'> & { readonly help: Help; readonly askedMicros: Micros };

function Offers(props: OffersProps) {
  const { help, askedMicros } = props;
  const { isFollowing } = useFollowing();
  const { title, period } = describeForecast(help);
  const remark = [period, isFollowing && `tried at ${formatDuration(askedMicros)}`].filter(Boolean).join(', ');
  return (
    <div>
      <h3>
        {title} {remark && <span className={styles.muted}>{`(${remark})`}</span>}
      </h3>
      {help.offers.map((offer) => (
        <OfferRow key={nameMoves(offer.moves)} offer={offer} {...props} />
      ))}
    </div>
  );
}

type OfferRowProps = OffersProps & { readonly offer: Offer };

function OfferRow({ offer, missedSteps }: OfferRowProps) {
  const titleId = useId();
  const world = useSession((state) => state.world);
  const onTry = useTry(offer);
  const { gain, cost } = describeOffer(offer, world.id);
  const purpose = offer.moves.map(({ setting }) => setting?.option.purpose).find(Boolean);
  const missedStep = missedSteps?.get(offer);
  return (
    <div className={styles.offer} data-offer="">
      <div>
        <h4 id={titleId}>{applyTerms(world, nameMoves(offer.moves))}</h4>
        {gain && <span className={styles.gain}>{applyTerms(world, gain)}</span>}
      </div>{' '}
      {purpose && <p data-purpose="">{applyTerms(world, getFirstSentence(purpose))}</p>}
      {cost && <p className={offer.effect.cost ? styles.cost : styles.muted}>{applyTerms(world, cost)}</p>}
      {missedStep && <p data-missed-step={missedStep.kind}>{describeMissedStep(missedStep)}</p>}
      {onTry && (
        <Button kind="quiet" aria-describedby={titleId} onClick={onTry}>
          Try it
        </Button>
      )}
    </div>
  );
}

/** The handler of *Try it*. A following phone sends a request, and has no handler if the presenter would refuse that. */
function useTry(offer: Offer): ((event: MouseEvent) => void) | undefined {
  const session = useSessionStore();
  const playground = usePlayground();
  const { isFollowing, canAct } = useFollowing();
  const commands = offer.moves.flatMap((move) => move.commands);
  const isOutdated = useSession((state) => isFollowing && findMoves(state, playground, commands) === undefined);
  const [request, setRequest] = useState<{ readonly isByKeyboard: boolean }>();
  // The answer stays until the request has taken effect, so that one which came too soon can be repeated.
  useEffect(() => {
    if (request !== undefined && isOutdated) returnToControls(offer.moves[0]?.setting?.row.id, request.isByKeyboard);
  }, [request, isOutdated, offer]);
  if (!isFollowing)
    return ({ detail }) => {
      tryOffer(session, offer);
      returnToControls(offer.moves[0]?.setting?.row.id, detail === 0);
    };
  if (!canAct || isOutdated || commands.length > LIVE_LIMITS.maxGestureCommands) return undefined;
  return ({ detail }) => {
    session.getState().performAll(commands);
    setRequest({ isByKeyboard: detail === 0 });
  };
}

/** After a click, no control takes the focus, because Space would then undo the fix instead of pausing. */
export function returnToControls(rowId: string | undefined, isByKeyboard: boolean): void {
  closeWhy();
  // A card that was open beneath the answer would hide the fix's control, and the dare.
  discardCard();
  if (!isByKeyboard) return;
  const find = (selector: string) => document.querySelector<HTMLElement>(selector);
  const focusControl = () => {
    const control = rowId === undefined ? null : find(`[data-fix="${rowId}"] :is(input, button)`);
    (control ?? find('[data-next]') ?? find('[data-panel-content]:not([hidden])'))?.focus();
  };
  runOrDefer(() => requestAnimationFrame(focusControl));
}
