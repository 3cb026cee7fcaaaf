import type { OpenDetails } from '../../../state/sidePanel/sidePanel.machine.ts';
import { useSidePanel, useWhyQuery } from '../../../state/sidePanel/sidePanel.ts';
import type { WhyQuery } from '../../../state/sidePanel/whyQuery.ts';
import { lazyComponent, useIsPhone } from '../../../ui/index.ts';
import { Card } from '../../cards/lazyCard.ts';
import { useSession } from '../../session/useSession.ts';
import { Why } from '../../why/lazyWhy.ts';
import { useNavigationContext } from '../navigationContext.ts';

export const Details = lazyComponent('the details', () => import('../details/Details.tsx'));
const SheetHandle = lazyComponent('the sheet’s handle', () => import('./SheetHandle.tsx'), { silent: true });

/** What covers the side panel. Each hides those after it, which return when it closes. */
export type CoverState = {
  readonly why?: WhyQuery | undefined;
  readonly hasCard?: boolean;
  readonly details?: OpenDetails | undefined;
};

/** Undefined while nothing covers the panel. On a phone, *Details* is a sheet instead. */
export function useCover(openDetails: OpenDetails | undefined, isGame: boolean): CoverState | undefined {
  const isPhone = useIsPhone();
  const why = useWhyQuery();
  const details = isPhone ? undefined : openDetails;
  const hasCard = useSidePanel(({ card }) => card !== undefined) && !isGame;
  return why || hasCard || details ? { why, hasCard, details } : undefined;
}

export function Cover({ why, hasCard, details }: CoverState) {
  const { openScenario } = useNavigationContext();
  const isPlayground = useSession((state) => state.isPlayground);
  const isSheet = useIsPhone() && isPlayground;
  return (
    <>
      {why && isSheet && <SheetHandle />}
      {why && <Why query={why} place="panel" onOpen={openScenario} />}
      {hasCard && !why && <Card />}
      {details && <Details opened={details} isHidden={why !== undefined || hasCard === true} />}
    </>
  );
}
